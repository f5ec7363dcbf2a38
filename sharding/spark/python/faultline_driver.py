"""The PySpark driver of `faultline spark`: `spark-submit faultline_driver.py REQUEST.json`.

It schedules jobs and writes their answers as JSON Lines. The command line builds the request and the report.
"""

import json
import math
import os
import re
import sys
import tarfile
import threading
import time
import zlib
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import faultline_executor as executor
from faultline_executor import CENSUS, MARK, Chunk, ChunkId, FaultlineError, Json, Runtime
from pyspark import RDD, SparkContext, StorageLevel
from pyspark.serializers import UTF8Deserializer
from pyspark.sql import DataFrame, SparkSession, functions

ARCHIVE = "faultline.tgz"
#: Rows per task of the check. Tasks multiply with the input, so that their size stays the same.
PARTITION_BYTES = 64 * 2**20
PARQUET_SUFFIXES = (".parquet", ".parq", ".pq")
#: A file that cannot be read must fail the run, whatever the cluster's defaults.
STRICT = {"ignoreCorruptFiles": "false", "ignoreMissingFiles": "false"}
PRECISE_TIME = "yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSS"


def write_archive(path: Path, runtime: Runtime, contents: Json) -> None:
    files = [*contents["files"], *([runtime.node] if runtime.ships_node else [])]
    level = 1 if contents["compress"] else 0
    with tarfile.open(path, "w:gz", compresslevel=level, dereference=True, format=tarfile.GNU_FORMAT) as archive:
        archive.add(runtime.cwd, runtime.cwd.lstrip("/") or ".", recursive=False)
        for file in files:
            archive.add(file, file.lstrip("/"), recursive=False)
        for name, target in contents["links"]:
            link = tarfile.TarInfo(name.lstrip("/"))
            link.type, link.linkname = tarfile.SYMTYPE, target
            archive.addfile(link)


def run_check(context: SparkContext, runtime: Runtime, request: Json) -> Iterator[Json]:
    count = request.get("shards")
    if count is None:
        # Executors register some time after the start, and the default parallelism counts only those that have.
        context.parallelize([0], 1).count()
        count = context.defaultParallelism
    job = {"command": "check", "target": request["target"]}
    jobs = [{**job, "options": {**request["options"], "shard": f"{i + 1}/{count}"}} for i in range(count)]
    for answer in context.parallelize(jobs, count).map(partial(executor.run_job, runtime)).collect():
        yield {"type": "shard", **answer}


def location_of(uri: str) -> str:
    """Drops the scheme and any credentials, so that both listings spell a file in the same way."""
    parts = urlsplit(uri)
    return parts.netloc.rpartition("@")[2] + unquote(parts.path)


def list_files(context: SparkContext, paths: list[str]) -> Iterator[str]:
    """Lists the non-empty files under the paths, including those that Spark's own listing omits without a message."""
    jvm: Any = context._jvm
    for name in paths:
        path = jvm.org.apache.hadoop.fs.Path(name)
        system = path.getFileSystem(context._jsc.hadoopConfiguration())
        pending = list(system.globStatus(path) or [])
        while pending:
            status = pending.pop()
            if status.isDirectory():
                pending.extend(system.listStatus(status.getPath()))
            elif status.getLen() > 0:
                yield location_of(status.getPath().toUri().toString())


def read_rows(spark: SparkSession, request: Json) -> tuple[RDD[bytes], Json]:
    """Returns each row as JSON text, and what the plan needs to know about the files."""
    paths = request["paths"]
    files = spark.read.format("binaryFile").options(recursiveFileLookup="true", **STRICT).load(paths).inputFiles()
    if not files:
        raise FaultlineError("expected files with rows, got none (Spark skips names that start with _ or a dot)")
    kinds = {request.get("format") or ("parquet" if file.endswith(PARQUET_SUFFIXES) else "jsonl") for file in files}
    if len(kinds) > 1:
        raise FaultlineError("expected Parquet or JSON Lines, got both: select the files with a glob, or use --format")
    if kinds == {"parquet"}:
        table = read_parquet(spark, paths, files, request["json_columns"])
    elif request["json_columns"]:
        raise FaultlineError("expected --json-column only with Parquet")
    else:
        table = spark.read.options(recursiveFileLookup="true", **STRICT).text(paths)
    unread = sorted(set(list_files(spark.sparkContext, paths)) - set(map(location_of, files)))
    return bytes_of(table, spark.sparkContext), {"isOneFile": kinds == {"jsonl"} and len(files) == 1, "unread": unread}


def bytes_of(table: DataFrame, context: SparkContext) -> RDD[bytes]:
    """Returns the only column. `table.rdd` would build a Python `Row` for each value, which dominates the run."""
    jvm: Any = context._jvm
    frame: Any = table.select(table[0].cast("binary"))._jdf
    values = getattr(frame, "as")(jvm.org.apache.spark.sql.Encoders.BINARY()).toJavaRDD()
    return RDD(values, context, UTF8Deserializer(use_unicode=False))  # type: ignore[no-untyped-call]


def read_parquet(spark: SparkSession, paths: list[str], files: list[str], json_columns: list[str]) -> DataFrame:
    spark.conf.set("spark.sql.legacy.parquet.nanosAsLong", "true")
    # Inference would turn the folders key=01 and key=1 into one key.
    spark.conf.set("spark.sql.sources.partitionColumnTypeInference.enabled", "false")
    reader = spark.read.options(mergeSchema="true", **STRICT)
    # Folders such as key=x are columns. Spark reads either those or arbitrary subfolders, and skips the other kind.
    has_partitions = any(re.search(r"/[^/]+=[^/]*/", file) for file in files)
    table = reader.option("recursiveFileLookup", not has_partitions).parquet(*paths)
    unread = sorted(set(files) - set(table.inputFiles()))
    if unread:
        raise FaultlineError(f"Spark would skip {len(unread)} of the files, such as {unread[0]}: name their folders")
    for name in json_columns:
        if name not in table.columns:
            raise FaultlineError(f"expected --json-column to be one of {', '.join(table.columns)}, got {name}")
        table = table.withColumn(name, functions.parse_json(table[f"`{name}`"]))
    # By default, times are cut to milliseconds and null fields are dropped.
    options = {"timestampFormat": PRECISE_TIME + "XXX", "timestampNTZFormat": PRECISE_TIME, "ignoreNullFields": "false"}
    return table.select(functions.to_json(functions.struct("*"), options))


def is_census(chunk: Chunk) -> bool:
    return chunk[0][0] == CENSUS


def hash_of_key(chunk: ChunkId) -> int:
    return zlib.crc32(chunk[0].encode())


def run_history(spark: SparkSession, runtime: Runtime, request: Json) -> Iterator[Json]:
    context, options = spark.sparkContext, request["options"]
    rows, listing = read_rows(spark, request)

    def split(by_key: bool) -> RDD[Chunk]:
        return rows.mapPartitionsWithIndex(partial(executor.split_rows, runtime, by_key))

    def check(chunks: RDD[Chunk], partitions: int, job: Json) -> list[Json]:
        grouped = chunks.repartitionAndSortWithinPartitions(partitions, hash_of_key)
        return grouped.mapPartitions(partial(executor.check_keys, runtime, job, options)).collect()

    chunks = split(request["split"]).persist(StorageLevel.DISK_ONLY)
    batches = [json.loads(census) for _, census in sorted(chunks.filter(is_census).collect())]
    census = {"batches": batches, "maySplit": request["split"], **listing}
    planning = {"command": "plan-rows", "request": census, "options": options}
    [answer] = context.parallelize([planning], 1).map(partial(executor.run_job, runtime)).collect()
    if "error" in answer:
        raise FaultlineError(answer["error"]["message"])
    plan = answer["result"]
    faults = plan.pop("faults")
    yield {"type": "plan", **plan}

    if "unsplit" in plan:
        whole = (split(False) if request["split"] else chunks).filter(lambda chunk: not is_census(chunk))
        for result in check(whole, 1, {"plan": plan, "explain": {"files": 1, "faults": []}}):
            yield {"type": "key", **result, "rows": result["rows"] - plan["timedFaultRows"]}
        return

    partitions = max(context.defaultParallelism, math.ceil(plan["bytes"] / PARTITION_BYTES))
    results = check(chunks.filter(lambda chunk: not is_census(chunk)), partitions, {"plan": plan})
    yield from ({"type": "key", **result} for result in results)

    # Explanations are large, so only the worst keys get one, from a second check. "invalid" sorts before "unknown".
    verdicts = sorted((each["result"]["verdict"], each["key"]) for each in results if "result" in each)
    worst = [key for verdict, key in verdicts if verdict != "valid"][: request["explained"]]
    if not worst and len(verdicts) == len(results) and request["has_page"]:
        worst = [verdicts[0][1]]
    if worst:
        job = {"plan": plan, "explain": {"files": len(worst), "faults": faults}}
        selected = chunks.filter(lambda chunk: chunk[0][0] in worst)
        explanations = check(selected, min(len(worst), context.defaultParallelism), job)
        for explanation in sorted(explanations, key=lambda each: worst.index(each["key"])):
            yield {"type": "explanation", **explanation}


def describe(error: Exception) -> str:
    """Finds our own message in a stack trace. Otherwise returns Spark's message and its causes, without the frames."""
    text = str(error)
    own = re.search(re.escape(MARK) + r'("(?:[^"\\]|\\.)*")', text)
    if own:
        return str(json.loads(own[1]))
    lines = [line for line in text.splitlines() if line.strip() and not re.match(r"\s+(at |\.\.\. )", line)]
    return "Spark failed, so there is no verdict:\n  " + "\n  ".join(list(dict.fromkeys(lines))[:20])


def exit_with(parent: int) -> None:
    """Ends the driver, and with it the application, if the command line is killed."""
    while True:
        time.sleep(1)
        try:
            os.kill(parent, 0)
        except ProcessLookupError:
            os._exit(1)


def run(request: Json, scratch: Path) -> Iterator[Json]:
    runtime = Runtime(archive=ARCHIVE, **request["runtime"])
    write_archive(scratch / ARCHIVE, runtime, request["archive"])
    with SparkContext(appName=f"faultline {request['command']}", pyFiles=[executor.__file__]) as context:
        context.addArchive(str(scratch / ARCHIVE))
        if request["command"] == "check":
            yield from run_check(context, runtime, request)
        else:
            yield from run_history(SparkSession(context), runtime, request)


def main(request_file: Path) -> None:
    request = json.loads(request_file.read_bytes())
    threading.Thread(target=exit_with, args=(request["parent"],), daemon=True).start()
    with Path(request["output"]).open("w") as output:
        count = 0
        try:
            for record in run(request, request_file.parent):
                print(json.dumps(record), file=output)
                count += 1
            print(json.dumps({"type": "end", "records": count}), file=output)
        except Exception as error:
            print(json.dumps({"type": "error", "message": describe(error)}), file=output)
            raise


if __name__ == "__main__":
    main(Path(sys.argv[1]))
