import { useState } from 'react';
import { parseProperties } from '../../kafka-tools/commands/properties.ts';
import { ACTION_MS, actionParser, type ActionName } from '../../lessons/on-call/attempt.ts';
import { BROKERS, CLIENTS, CONSUMERS, LINK_ENDS, MAX_INSTANCES, SERVERS } from '../../lessons/on-call/shop.ts';
import { parseWith } from '../../scenario/format/schema.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useCase } from './use-case.ts';
import { PlaceField } from './PlaceField.tsx';

type Target = keyof PanelStrings['onCall']['fields'];

const COUNTS = Array.from({ length: MAX_INSTANCES + 1 }, (_, count) => String(count));
const TARGETS: Readonly<Record<ActionName, Readonly<Partial<Record<Target, readonly string[]>>>>> = {
  restart: { machine: SERVERS },
  redeploy: { client: CLIENTS },
  scale: { client: CONSUMERS, count: COUNTS },
  rollBack: { client: CLIENTS },
  replaceDisk: { machine: BROKERS },
  checkLink: { from: LINK_ENDS, to: LINK_ENDS },
};

/** Asks for the target of an action, and carries it out. */
export function ActionDialog({ name, onDone }: { readonly name: ActionName; readonly onDone: () => void }) {
  const strings = usePanelStrings().onCall;
  const inLanguage = useLocalize();
  const { session } = useCase();
  const [chosen, setChosen] = useState<Readonly<Partial<Record<Target, string>>>>({});
  const [configs, setConfigs] = useState('');
  const [error, setError] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = async (): Promise<void> => {
    if (name === 'checkLink' && chosen.from === chosen.to) return setError(strings.sameEnds);
    const action = parseWith(actionParser, {
      type: name,
      ...chosen,
      ...(name === 'scale' ? { count: Number(chosen.count) } : {}),
      ...(name === 'redeploy' ? { configs: parseProperties(configs.replaceAll(/[ \t]+$/gm, '')) } : {}),
    });
    if (!action.ok) return setError(`${action.path} ${action.reason}`);
    setBusy(true);
    const rejection = await session.act(action.value);
    setBusy(false);
    return rejection === null ? onDone() : setError(inLanguage(rejection));
  };
  return (
    <Modal
      help="learn/on-call"
      title={strings.actions[name]}
      submit={strings.submit[name]}
      footnote={strings.takes(ACTION_MS[name] / 1000)}
      disabled={isBusy}
      onSubmit={() => void submit()}
    >
      <p className="note">{strings.actionNotes[name]}</p>
      {(Object.entries(TARGETS[name]) as [Target, readonly string[]][]).map(([target, names]) => (
        <PlaceField
          key={target}
          label={strings.fields[target]}
          names={names}
          value={chosen[target] ?? ''}
          onChange={(value) => setChosen({ ...chosen, [target]: value })}
        />
      ))}
      {name === 'redeploy' ? (
        <Field label={strings.configChanges}>
          <textarea
            className="case-configs"
            rows={3}
            spellCheck={false}
            autoCapitalize="off"
            value={configs}
            onChange={({ currentTarget }) => setConfigs(currentTarget.value)}
          />
        </Field>
      ) : null}
      {error === null ? null : (
        <p className="case-error" role="alert">
          {error}
        </p>
      )}
    </Modal>
  );
}
