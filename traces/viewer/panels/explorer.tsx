/** The explorer panel: choose a setting, start random runs, and compare or save the current path. */
import { useState } from 'preact/hooks'
import type { StepperOffer, StepperSetting } from '../../report/index.js'
import { beginExploring, compareWithVariant, saveBranch } from '../explore/actions.js'
import { download } from '../exports.js'
import { isolatedText } from '../text.js'
import { type TraceView, titleOfProperty } from '../view.js'
import { Form, optionText, Select, type SelectOption } from './form.js'
import { modelDisplay } from './model-display.js'
import { listFormProperties, propertyOptions, RunForm } from './run-form.js'

export function Explorer({ view }: { view: TraceView }) {
  const offer = view.exploration.model.value?.offer
  if (offer === undefined) return null
  return (
    <details
      class="explorer"
      open={view.isExploring.value}
      onToggle={({ currentTarget }) => {
        view.isExploring.value = currentTarget.open
      }}
    >
      <summary>
        Explorer <small>other settings, random runs, comparisons</small>
      </summary>
      {view.isExploring.value && (
        <>
          <SettingForm view={view} offer={offer} />
          <RunForm view={view} />
          <PathForm view={view} offer={offer} />
        </>
      )}
    </details>
  )
}

function SettingForm({ view, offer }: { view: TraceView; offer: StepperOffer }) {
  const { exploration } = view
  const now = exploration.branch.value.setting
  const [setting, setSetting] = useState<StepperSetting>(now)
  const [seen, setSeen] = useState(exploration.name.value)
  if (seen !== exploration.name.value) {
    setSeen(exploration.name.value)
    setSetting(now)
  }
  const { variants, configs } = offer
  const named = configs.find(({ name }) => name === setting.config)
  const bug = variants.find(({ name }) => name === setting.variant)
  const chooseVariant = (value: string) => {
    const chosen = variants.find(({ name }) => name === value)
    const config = configs.find(({ name }) => name === chosen?.config)?.name
    const { faults: _, ...rest } = setting
    setSetting({
      ...(config === undefined ? setting : { ...rest, config }),
      variant: chosen?.name ?? null,
      property: null,
    })
  }
  const chooseConfig = (value: string) => {
    const { faults: _, madeFrom: __, ...rest } = setting
    setSetting(value === '' ? { ...setting, config: now.config } : { ...rest, config: value })
  }
  const variantOptions = variants.map(
    ({ name, about }): SelectOption => [name, optionText(about === null ? name : `${name}: ${about}`)],
  )
  const configOptions = configs.map(({ name }): SelectOption => [name, optionText(name)])
  return (
    <Form label="Where runs begin" onSubmit={() => beginExploring(exploration, setting)}>
      {modelDisplay(view.report).hasVariants && (
        <Select
          label="variant"
          value={setting.variant ?? ''}
          options={[['', optionText(offer.baseVariant ?? 'none: the base protocol')], ...variantOptions]}
          onChange={chooseVariant}
        />
      )}
      {bug !== undefined && (
        <p class="aside">
          {isolatedText(bug.about ?? bug.name)}. It violates ‘{isolatedText(titleOfProperty(view, bug.caughtBy))}’.
        </p>
      )}
      <Select
        label="configuration"
        value={typeof setting.config === 'string' ? setting.config : ''}
        options={typeof now.config === 'string' ? configOptions : [['', 'from the trace'], ...configOptions]}
        onChange={chooseConfig}
      />
      <Select
        label="property"
        value={setting.property ?? ''}
        options={[['', 'whichever breaks first'], ...propertyOptions(view, listFormProperties(offer, setting))]}
        onChange={(value) => setSetting({ ...setting, property: value === '' ? null : value })}
      />
      <Budgets
        names={offer.budgets}
        own={named?.budgets ?? {}}
        given={setting.faults ?? {}}
        onChange={(faults) => {
          const { faults: _, ...rest } = setting
          setSetting(Object.keys(faults).length === 0 ? rest : { ...rest, faults })
        }}
      />
      <button type="submit">Start at the initial states</button>
    </Form>
  )
}

interface BudgetProps {
  readonly names: readonly string[]
  readonly own: Readonly<Record<string, number | null>>
  readonly given: Readonly<Record<string, number | null>>
  readonly onChange: (given: Readonly<Record<string, number | null>>) => void
}

/** Budget inputs. Empty means the configuration's value, and `∞` means unlimited. */
function Budgets({ names, own, given, onChange }: BudgetProps) {
  const changed = Object.keys(given).length
  if (names.length === 0) return null
  return (
    <details class="budgets">
      <summary>
        faults and bounds <small>{changed === 0 ? 'of the configuration' : `${changed} changed`}</small>
      </summary>
      <div class="numbers">
        {names.map((name) => (
          <label key={name}>
            {isolatedText(name)}{' '}
            <input
              inputMode="numeric"
              pattern="\d{1,6}|∞|"
              title="A number, ∞ for no limit, or empty for the value in the configuration"
              size={4}
              placeholder={budgetText(own[name])}
              value={name in given ? budgetText(given[name]) : ''}
              onChange={({ currentTarget }) => {
                const { [name]: _, ...others } = given
                const amount = parseAmount(currentTarget.value)
                onChange(amount === undefined ? others : { ...others, [name]: amount })
              }}
            />
          </label>
        ))}
      </div>
    </details>
  )
}

const budgetText = (amount: number | null | undefined): string =>
  amount === undefined ? '0' : amount === null ? '∞' : String(amount)

function parseAmount(text: string): number | null | undefined {
  const given = text.trim()
  return given === '∞' ? null : /^\d{1,6}$/.test(given) ? Number(given) : undefined
}

function PathForm({ view, offer }: { view: TraceView; offer: StepperOffer }) {
  const { exploration } = view
  const own = exploration.branch.value.setting.variant
  const variants = offer.variants.map(({ name }) => name)
  const [chosen, choose] = useState<string>()
  const variant = chosen ?? own ?? variants[0]
  return (
    <Form label="This schedule" onSubmit={() => variant !== undefined && compareWithVariant(exploration, variant)}>
      {variant !== undefined && (
        <>
          <Select
            label={`compare ${optionText(offer.baseVariant ?? 'the base protocol')} on this schedule with`}
            value={variant}
            options={variants.map((name) => [name, optionText(name)])}
            onChange={choose}
          />
          <button type="submit">Compare</button>
        </>
      )}
      <button type="button" onClick={() => saveBranch(exploration, downloadTrace)}>
        Save as a trace
      </button>
    </Form>
  )
}

const downloadTrace = (name: string, text: string): void =>
  download(document, name, new Blob([text], { type: 'application/json' }))
