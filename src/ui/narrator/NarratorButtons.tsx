import { useRef, type MouseEvent } from 'react';
import { showsPartitions } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { sendCommands } from '../menus/use-send.ts';
import { offersPreferredElection } from './situation.ts';
import type { NarratorReport } from './use-report.ts';
import { narratedPartition } from './narrated-partition.ts';

interface NarratorButtonsProps {
  /** Set while the welcome headline is shown. */
  readonly onStartCourse: (() => void) | undefined;
  readonly report: Pick<NarratorReport, 'canExplain' | 'explain'>;
}

/** The suggested next action, if there is one, and Why? or the start of the course. */
export function NarratorButtons({ onStartCourse, report }: NarratorButtonsProps) {
  const { playground } = usePage();
  const strings = useStrings().narrator;
  const isWelcome = onStartCourse !== undefined;
  const last = useRef<HTMLButtonElement>(null);
  const partition = usePlayground(narratedPartition);
  const offersKill = !usePlayground(showsPartitions) && isWelcome;
  const leader = usePlayground(({ view }) => view.brokers.find(({ brokerId }) => brokerId === partition?.leader)?.host);
  const canElect = usePlayground(({ view }) => partition !== null && offersPreferredElection(view, partition));
  const send = (event: MouseEvent, command: Command): void => {
    // The pressed button disappears, so keyboard focus moves to the one that stays.
    if (event.detail === 0) last.current?.focus();
    sendCommands(playground, [command]);
  };
  return (
    <div className="narrator-buttons">
      {offersKill ? (
        <button
          type="button"
          className="btn kill-leader"
          disabled={leader === undefined}
          onClick={(event) =>
            leader === undefined ? undefined : send(event, { type: 'killProcess', machine: leader })
          }
        >
          <Icon name="power" size={15} />
          {strings.killLeader}
        </button>
      ) : null}
      {canElect && partition !== null ? (
        <button
          type="button"
          className="btn elect-preferred"
          onClick={(event) =>
            send(event, {
              type: 'electLeaders',
              electionType: 'PREFERRED',
              topic: partition.topic,
              partition: partition.partition,
            })
          }
        >
          <Icon name="crown" size={14} />
          {strings.electPreferred}
        </button>
      ) : null}
      <button
        ref={last}
        type="button"
        className={isWelcome ? 'btn start-course' : 'btn why-button'}
        disabled={!isWelcome && !report.canExplain}
        onClick={() => (isWelcome ? onStartCourse() : report.explain())}
      >
        <Icon name={isWelcome ? 'book' : 'search'} size={14} />
        {isWelcome ? strings.startCourse : strings.why}
      </button>
    </div>
  );
}
