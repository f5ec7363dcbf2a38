/** The types of the lines of a script. */
import { test } from 'vitest'
import { machineSuite, script, suite } from '../../properties/kinds/index.js'
import { type House, house, payments, type View } from './models.js'

test('the lines of a protocol are typed by its view, also without an annotation', () => {
  suite(payments, [
    script('inferred', [
      { type: 'deliver', to: 'bank', message: { type: 'charge', order: { id: 7, items: ['pen', 'ink'] } } },
      { type: 'timeout', timer: 'retry' },
      { type: 'partition', groups: [['bank']], oneWay: true },
      { among: ['bank'], until: ({ nodes }) => nodes.bank[0]!.charges === 1 },
    ]),
  ])
  // @ts-expect-error: no such message
  script<View>('wrong', [{ type: 'deliver', message: { type: 'refund' } }])
  // @ts-expect-error: the field is a number
  script<View>('wrong', [{ type: 'deliver', message: { type: 'charge', attempt: 'first' } }])
  // @ts-expect-error: no such event
  script<View>('wrong', [{ type: 'explode' }])
  // @ts-expect-error: only machines have actions
  script<View>('wrong', [{ action: 'Open' }])
  // @ts-expect-error: no such role
  script<View>('wrong', [{ until: ({ nodes }) => nodes.broker.length > 0 }])
  // @ts-expect-error: a script is no lemma
  script<View>('wrong', [{ type: 'tick' }], { lemma: true })
})

test('the lines of a machine name actions', () => {
  machineSuite(house, [
    script('inferred', [{ action: 'Open', parameters: ['front'] }, { until: ({ visitors }) => visitors === 2 }]),
  ])
  // @ts-expect-error: a machine has no nodes
  script<House>('wrong', [{ type: 'crash' }])
})
