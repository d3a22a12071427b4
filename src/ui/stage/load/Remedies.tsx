import type { Playground } from '../../../app/playground.ts';
import { byteRateText } from '../../../projection/load/figure-text.ts';
import { remediesOf, type Remedy } from '../../../projection/load/remedies.ts';
import type { View } from '../../../projection/view.ts';
import { useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { addBroker } from '../../menus/additions.ts';
import { addMember } from '../../menus/topic-commands.ts';
import { sendCommands } from '../../menus/use-send.ts';

/** Offers the changes that address the bottleneck. A lesson leaves those to the learner. */
export function Remedies({ onAct }: { readonly onAct?: () => void }) {
  const { playground } = usePage();
  const guard = useGuard();
  const strings = usePanelStrings().load;
  const view = useSampled((state) => state.view);
  const isGuided = usePlayground(({ uiState }) => uiState.lesson !== null);
  const figures = view.load?.steadyFigures ?? null;
  if (isGuided || view.load === null || figures === null || figures.bottleneck === null) return null;
  const { client, limit } = figures.bottleneck;
  const remedies = remediesOf(view, view.load, figures, figures.bottleneck);
  if (remedies.length === 0) return limit === 'producerCpu' ? <p>{strings.details.nothingToTry}</p> : null;
  return (
    <div className="remedies" role="group" aria-label={strings.details.try}>
      <b>{strings.details.try}</b>
      {remedies.map((remedy) => (
        <button
          key={remedy.kind}
          type="button"
          className="btn"
          {...guard(remedy.commands[0] ?? 'admin')}
          onClick={() => {
            apply(playground, view, remedy, client);
            onAct?.();
          }}
        >
          {textOf(remedy, strings.remedies)}
        </button>
      ))}
    </div>
  );
}

function apply(playground: Playground, view: View, remedy: Remedy, client: string): void {
  const consumer = view.consumers.find(({ host }) => host === client);
  if (remedy.kind === 'addBroker') addBroker(playground);
  else if (remedy.kind === 'addConsumer' && consumer !== undefined)
    sendCommands(playground, [addMember(view, consumer.topic, consumer.group)]);
  else sendCommands(playground, remedy.commands);
}

function textOf(remedy: Remedy, strings: PanelDictionary['load']['remedies']): string {
  if ('count' in remedy) return strings[remedy.kind](remedy.count);
  if (remedy.kind === 'quota') return strings.quota(remedy.clientId, byteRateText(remedy.bytesPerSecond));
  if (remedy.kind === 'removeQuota') return strings.removeQuota(remedy.clientId);
  return 'brokerId' in remedy ? strings.restart(remedy.brokerId) : strings[remedy.kind];
}
