import { memo, useRef } from 'react';
import type { GridReader } from '../../../projection/grid/grid-clients.ts';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu, type MenuAction } from '../../components/ActionMenu.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import { ProducerControls } from '../load/ClientLoad.tsx';
import { MachineButtons } from './MachineButtons.tsx';
import { boxStyle } from '../simple/box-style.ts';
import { LessonMarks } from '../shared/CardParts.tsx';
import { useAdditions } from './AddButtons.tsx';
import { isAtReader, isGroup, shownProducers, shownReaders, showReader } from './client-actions.ts';
import { RowSendBox, senderOf } from './ClientCards.tsx';
import { FaultBadge } from './Faults.tsx';
import type { GridFrame } from './grid-frame.ts';
import { networkFaults } from './grid-selectors.ts';
import { selectedRow } from '../../../app/store/cluster-rows.ts';
import { openSubject } from './open-menu.ts';

/** A phone has room for this many groups side by side. */
const MAX_PHONE_READERS = 2;
/** From this width, the producer's configs fit into the row of menus. */
const MIN_CONFIGS_WIDTH = 1200;

/** Lists the clients in two menus, where there is no room for their cards. */
export const ClientMenus = memo(function ClientMenus({ frame }: { readonly frame: GridFrame }) {
  return (
    <>
      <Producers frame={frame} />
      <Readers frame={frame} />
    </>
  );
});

function Faults({ hosts }: { readonly hosts: readonly string[] }) {
  const { ofClients } = usePlayground(networkFaults);
  return <FaultBadge links={ofClients.filter(({ a, b }) => hosts.includes(a) || hosts.includes(b))} hasText={false} />;
}

function Producers({ frame }: { readonly frame: GridFrame }) {
  const { store } = usePage().playground;
  const { cluster: strings, stage, served } = usePanelStrings();
  const producers = useSampled(shownProducers);
  const topic = usePlayground((state) => selectedRow(state)?.topic);
  const additions = useAdditions(frame.form === 'embed' ? [] : ['producer']);
  const anchor = useRef<HTMLSpanElement>(null);
  const hosts = producers.map(({ host }) => host);
  const sender = frame.form === 'phone' || frame.load !== null ? senderOf(producers, topic) : undefined;
  const actions = producers.map(({ host, name, topic: own, process, bufferedCount, failedCount }): MenuAction => {
    const states =
      process !== null && process !== 'running'
        ? [stage.processes[process]]
        : [
            bufferedCount > 0 ? strings.buffered(bufferedCount) : '',
            failedCount > 0 ? strings.failedSends(failedCount) : '',
          ];
    const parts = [name === '' ? served.external.unnamed : name, own === null ? '' : strings.writesTo(own), ...states];
    return {
      text: parts.filter(Boolean).join(' · '),
      icon: 'send',
      press: () =>
        anchor.current === null ? undefined : openSubject(store, { kind: 'machine', host }, anchor.current),
    };
  });
  return (
    <div className="grid-menus" style={boxStyle(frame.producers)} data-side="producer">
      {actions.length + additions.length === 0 ? null : (
        <span ref={anchor} className="grid-menu" data-anchor={`producer ${hosts.join(' ')}`}>
          <ActionMenu className="btn" actions={[...actions, ...additions]}>
            <Icon name="send" size={13} />
            {strings.producerCount(producers.length)}
            <Icon name="chevronDown" size={10} />
          </ActionMenu>
          <Faults hosts={hosts} />
          <LessonMarks isAt={(target) => target.kind === 'machine' && hosts.includes(target.host)} />
        </span>
      )}
      {sender === undefined ? null : frame.load === null ? (
        <RowSendBox host={sender.host} />
      ) : (
        <ProducerControls host={sender.host} hasConfigs={frame.form === 'phone' || frame.width >= MIN_CONFIGS_WIDTH} />
      )}
    </div>
  );
}

function Readers({ frame }: { readonly frame: GridFrame }) {
  const { store } = usePage().playground;
  const { cluster: strings, served } = usePanelStrings();
  const element = useRef<HTMLDivElement>(null);
  const readers = useSampled(shownReaders);
  const additions = useAdditions(frame.form === 'desktop' ? ['group'] : []);
  const nameOf = ({ id }: GridReader): string => (id === '' ? served.external.unnamed : id);
  const lagOf = ({ lag }: GridReader): string => (lag === null ? '' : `${strings.lag} ${lag}`);
  const show = (reader: GridReader): void => {
    if (element.current !== null) showReader(store, reader, element.current);
  };
  const actions = readers.map((reader): MenuAction => {
    const parts = [nameOf(reader), strings.reads(strings.readerKinds[reader.kind], reader.topics), lagOf(reader)];
    return { text: parts.filter(Boolean).join(' · '), icon: 'drop', press: () => show(reader) };
  });
  const isListed = frame.form === 'phone' && readers.length <= MAX_PHONE_READERS;
  const lists = isListed ? readers.map((one) => [one]) : actions.length + additions.length === 0 ? [] : [readers];
  return (
    <div ref={element} className="grid-menus at-end" style={boxStyle(frame.readers)} data-side="consumer">
      {frame.load === null || frame.form === 'embed' ? null : <MachineButtons hasNote={false} />}
      {lists.map((list, i) => {
        const hosts = list.flatMap(({ members }) => members.map(({ host }) => host));
        const [only] = isListed ? list : [];
        return (
          <span key={i} className="grid-menu" data-anchor={`consumer ${hosts.join(' ')}`}>
            <Faults hosts={hosts} />
            {only === undefined ? (
              <ActionMenu className="btn" actions={[...actions, ...additions]}>
                <Icon name="drop" size={13} />
                {(list.every(isGroup) ? strings.groupCount : strings.readerCount)(list.length)}
                <Icon name="chevronDown" size={10} />
              </ActionMenu>
            ) : (
              <button type="button" className="btn" onClick={() => show(only)}>
                <Icon name="drop" size={13} />
                <b>{nameOf(only)}</b>
                <span className="grid-lag">{lagOf(only)}</span>
              </button>
            )}
            <LessonMarks isAt={(target) => list.some((reader) => isAtReader(target, reader))} />
          </span>
        );
      })}
    </div>
  );
}
