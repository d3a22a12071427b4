import { Popover } from '@base-ui/react/popover';
import { memo, useId, useState, type FormEvent } from 'react';
import type { SenderConfigs } from '../../../projection/sender-configs-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { RadioSwitch } from '../../components/RadioSwitch.tsx';
import { showRejection } from '../../components/show-rejection.ts';
import { useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import { openComparison } from '../../menus/open-comparison.ts';
import {
  changeSetting,
  impliedConfigs,
  parseSetting,
  SETTINGS,
  troubleOf,
  type SettingName,
} from './producer-settings.ts';

const SHORT_NAMES: Readonly<Partial<Record<SettingName, readonly [wide: string, short: string]>>> = {
  'compression.type': ['compression.type', ''],
  'max.in.flight.requests.per.connection': ['max.in.flight…', 'in.flight'],
  'enable.idempotence': ['enable.idempotence', 'idempotence'],
};

interface ConfigChipProps {
  readonly name: SettingName;
  readonly host: string;
  readonly configs: SenderConfigs;
  readonly isShort?: boolean;
}

/** Shows a config where it acts, and opens a form that changes it. A processor's configs are only shown. */
export const ConfigChip = memo(function ConfigChip({ name, host, configs, isShort = false }: ConfigChipProps) {
  const strings = usePanelStrings().producer.settings;
  const guard = useGuard();
  const [isOpen, setOpen] = useState(false);
  const value = SETTINGS[name].valueOf(configs);
  const title = name === 'rate' ? strings.rate : name;
  const shortName = name === 'rate' && isShort ? strings.shortRate : SHORT_NAMES[name]?.[Number(isShort)];
  const text = (
    <>
      {shortName === '' ? <span className="sr-only">{title}</span> : (shortName ?? title)} <b>{value}</b>
    </>
  );
  if (configs.recordsPerSecond === null)
    return (
      <span className="btn config-menu fixed" title={title}>
        {text}
      </span>
    );
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger
        className="btn config-menu"
        title={shortName === undefined ? undefined : title}
        data-control={title}
        {...guard('clients')}
      >
        {text}
        <Icon name="chevronDown" size={10} />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner className="popup-layer" align="start" sideOffset={6} collisionPadding={8}>
          <Popover.Popup className="menu setting-form" aria-label={title}>
            <h3>{title}</h3>
            <SettingForm name={name} host={host} configs={configs} onDone={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
});

function SettingForm({ name, host, configs, onDone }: ConfigChipProps & { readonly onDone: () => void }) {
  const { store, session } = usePage().playground;
  const strings = usePanelStrings().producer.settings;
  const { codecs } = usePanelStrings();
  const { valueOf, presets, isNumber } = SETTINGS[name];
  const noteId = useId();
  const [text, setText] = useState(valueOf(configs));
  const [error, setError] = useState<string | null>(null);
  const value = parseSetting(name, text);
  const implied = Object.entries(value === null ? {} : impliedConfigs(name, value, configs)).map((entry) =>
    entry.join('='),
  );
  const trouble = value === null ? null : troubleOf(name, value, configs);
  const warning = error ?? (trouble && strings.troubles[trouble]);
  const edit = (next: string): void => {
    setText(next);
    setError(null);
  };
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (value === null) return setError(name === 'rate' ? strings.notANumber : strings.notAWholeNumber);
    if (value === valueOf(configs)) return onDone();
    const outcome = await session.send(changeSetting(host, name, value, configs));
    return outcome.ok ? onDone() : showRejection(store, outcome.reason);
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <p>{strings.meanings[name]}</p>
      <div>
        <RadioSwitch<string>
          className="presets"
          label={strings.presets}
          names={presets}
          texts={Object.fromEntries(presets.map((one) => [one, one]))}
          chosen={presets.find((one) => one === value) ?? null}
          onChoose={edit}
        />
        {isNumber ? (
          <input
            inputMode={name === 'rate' ? 'decimal' : 'numeric'}
            value={text}
            aria-label={strings.value}
            aria-invalid={error !== null}
            aria-describedby={noteId}
            onFocus={({ currentTarget }) => currentTarget.select()}
            onChange={({ currentTarget }) => edit(currentTarget.value)}
          />
        ) : null}
      </div>
      <p id={noteId} className={warning === null ? undefined : 'bad'} role={warning === null ? undefined : 'alert'}>
        {warning ??
          (implied.length === 0
            ? null
            : (name === 'batch.size' ? strings.impliesBuffer : strings.implies)(implied.join(', ')))}
      </p>
      <button type="submit" className="btn pri">
        {name === 'rate' ? strings.apply : strings.applyAndRestart}
      </button>
      {name === 'compression.type' ? (
        <button type="button" className="btn" onClick={() => openComparison(store, host)}>
          {codecs.open}
        </button>
      ) : null}
    </form>
  );
}
