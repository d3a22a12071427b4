import { memo } from 'react';
import { dedicatedServers } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { externalName } from '../stage/shared/external-status.ts';
import { clientHosts, groupIds } from './subjects.ts';
import { useDerived } from './use-subject.ts';

interface SubjectPickerProps {
  readonly subject: Selected | null;
  readonly label: string;
  readonly onChoose: (subject: Selected | null) => void;
}

/** Names a thing under a transparent native list of all others, which stays usable with thousands of partitions. */
export function SubjectPicker({ subject, label, onChoose }: SubjectPickerProps) {
  const strings = usePanelStrings();
  const { kind, name } = useDerived(({ view }) => titleOf(view, subject, strings));
  const machines = useDerived(({ view }) => machineChoices(view, strings));
  const topics = usePlayground(({ view }) => view.topics);
  const title = `${kind} ${name}`.trim();
  return (
    <div className="subject-picker">
      <h2 title={title}>
        {kind === '' ? null : `${kind} `}
        <b>{name}</b>
      </h2>
      <Icon name="chevronDown" size={10} />
      <select
        aria-label={label}
        data-control={label}
        value={JSON.stringify(subject)}
        onChange={({ currentTarget }) => onChoose(JSON.parse(currentTarget.value) as Selected | null)}
      >
        {/* A link, a message or a deleted thing is not among the choices. */}
        <option hidden value={JSON.stringify(subject)}>
          {title}
        </option>
        <option value="null">{strings.inspector.cluster}</option>
        <Choices groups={machines} topics={topics} />
      </select>
    </div>
  );
}

type ChoiceGroup = readonly [label: string, choices: readonly (readonly [Selected, string])[]];

const Choices = memo(function Choices(props: {
  readonly groups: readonly ChoiceGroup[];
  readonly topics: View['topics'];
}) {
  const { inspector } = usePanelStrings();
  const topics = props.topics
    .toSorted((a, b) => Number(a.internal) - Number(b.internal))
    .map(({ topic, partitionCount }): ChoiceGroup => {
      const keys = Array.from({ length: partitionCount }, (_, i) => `${topic}-${i}`);
      const name = `${inspector.kinds.topic} ${topic}`;
      return [
        name,
        [[{ kind: 'topic', topic }, name], ...keys.map((key) => [{ kind: 'partition', key }, key] as const)],
      ];
    });
  return [...props.groups, ...topics].map(([label, choices]) =>
    choices.length === 0 ? null : (
      <optgroup key={label} label={label}>
        {choices.map(([subject, text]) => (
          <option key={JSON.stringify(subject)} value={JSON.stringify(subject)}>
            {text}
          </option>
        ))}
      </optgroup>
    ),
  );
});

function machineChoices(view: View, strings: PanelDictionary): readonly ChoiceGroup[] {
  const { inspector, modes } = strings;
  const machine = (host: string) => [{ kind: 'machine', host }, machineName(view, host, strings)] as const;
  const { servers } = modes[view.run.mode];
  return [
    [inspector.brokers, view.brokers.map(({ host }) => machine(host))],
    [servers, [[{ kind: 'quorum' }, servers], ...dedicatedServers(view).map(({ host }) => machine(host))]],
    [inspector.clients, clientHosts(view).map(machine)],
    [inspector.groups, groupIds(view).map((group) => [{ kind: 'group', group }, group] as const)],
  ];
}

function machineName(view: View, host: string, strings: PanelDictionary): string {
  const broker = view.brokers.find((row) => row.host === host);
  if (broker !== undefined) return strings.stage.broker(broker.brokerId);
  const server = view.quorum.servers.find((row) => row.host === host);
  if (server !== undefined && view.run.mode === 'kraft') return strings.controlPlane.controller(server.serverId);
  const external = view.externals.find((row) => row.host === host);
  return external === undefined ? host : externalName(external, strings.served.external);
}

/** Returns a thing's name, and its kind unless the name says it. */
function titleOf(view: View, subject: Selected | null, strings: PanelDictionary): Record<'kind' | 'name', string> {
  const { kinds, cluster } = strings.inspector;
  switch (subject?.kind) {
    case undefined:
      return { kind: '', name: cluster };
    case 'quorum':
      return { kind: '', name: strings.modes[view.run.mode].servers };
    case 'machine':
      return { kind: '', name: machineName(view, subject.host, strings) };
    case 'link':
      return { kind: kinds.link, name: `${subject.a} – ${subject.b}` };
    case 'message':
      return { kind: '', name: kinds.message };
    case 'partition':
      return { kind: kinds.partition, name: subject.key };
    case 'topic':
      return { kind: kinds.topic, name: subject.topic };
    case 'group':
      return { kind: kinds.group, name: subject.group };
  }
}
