import { expect, it } from 'vitest'
import { parseSparkProperties } from './spark.js'

const pairs = (text: string) => parseSparkProperties(text).map(({ name, text: value, line }) => [name, value, line])

it.each([
  ['spark-defaults.conf', '# Commits\r\nspark.a.b   10\r\n'],
  ['properties', '\nspark.a.b = 10'],
  ['options of spark-submit', 'spark-submit \\\n  --conf "spark.a.b=10" \\'],
  ['TBLPROPERTIES', "SET TBLPROPERTIES (\n  'spark.a.b' = '10',"],
  ['what SET prints', '|key      |value|\n|spark.a.b|10   |'],
  ['several options in a line', '\nspark-submit --conf spark.c=1 --conf spark.a.b=10 job.py'],
  ['a statement in one line', "\nALTER TABLE t SET TBLPROPERTIES ('c' = '1', 'spark.a.b' = '10');"],
  ['names without quotes', '\nALTER TABLE t SET TBLPROPERTIES (spark.a.b = 10);'],
  ['SET', '\nSET spark.a.b = 10;'],
  ['JSON', '{"spark_conf": {\n"spark.a.b": 10}}'],
  ['the builder of a session', 'SparkSession.builder\n  .config("spark.a.b", "10")'],
  ['properties whose comment speaks of options', '# or pass --conf spark.a.b=1\nspark.a.b 10'],
])('reads %s', (_, text) => {
  expect(pairs(text)).toContainEqual(['spark.a.b', '10', 2])
})
