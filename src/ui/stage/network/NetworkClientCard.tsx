import type { ReactNode } from 'react';
import { formatAddress } from '../../../engine/kernel/address.ts';
import { connectionOf, type NetworkClientView, type StepName } from '../../../projection/network-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { ClientCard } from '../shared/ClientCard.tsx';
import { ProcessButton } from '../shared/CardParts.tsx';
import { ApplyButton, Choice, LogExcerpt } from './NetworkParts.tsx';
import type { NetworkDraft } from './use-network-draft.ts';

const STEPS: readonly StepName[] = ['bootstrap', 'metadata', 'leader'];
const ICONS = { active: 'hourglass', done: 'check', failed: 'cross', unknown: 'info' } as const;

interface ClientCardProps {
  readonly client: NetworkClientView;
  readonly draft: NetworkDraft;
  readonly choices: readonly string[];
  /** A `compact` card has one line for each step, and a `folded` one shows only a step that has failed. */
  readonly form: 'full' | 'compact' | 'folded';
  readonly hasApply: boolean;
}

/** Draws a client with its three steps. One that is not running shows only its bootstrap servers, which is all that it knows. */
export function NetworkClientCard({ client, draft, choices, form, hasApply }: ClientCardProps) {
  const strings = usePanelStrings().network;
  const { host, kind, steps, leaders, problem } = client;
  const [name, connection] = [strings.kinds[kind], connectionOf(client)];
  const listener = leaders[0]?.route.listener ?? null;
  const menu = (
    <Choice
      label={`${name}: bootstrap.servers`}
      value={client.configs['bootstrap.servers'] ?? ''}
      options={choices}
      empty={strings.noHost}
      onChoose={(value) => draft.edit(host, { configs: { 'bootstrap.servers': value } })}
    />
  );
  const details: Readonly<Record<StepName, ReactNode>> = {
    bootstrap:
      form === 'folded' ? null : (
        <>
          {form === 'full' ? <span className="mono">bootstrap.servers</span> : null}
          {menu}
        </>
      ),
    metadata:
      leaders[0] === undefined ? null : (
        <>
          {form !== 'full' ? null : leaders.length === 1 ? strings.leaderAt(leaders[0].nodeId) : strings.leadersAt}
          {leaders.map((leader) => (
            <code key={leader.nodeId}>{formatAddress(leader)}</code>
          ))}
        </>
      ),
    leader: steps.leader === 'done' && listener !== null ? strings.through(listener) : null,
  };
  return (
    <ClientCard
      side={kind}
      label={name}
      hosts={[host]}
      className={`network-client ${form}`}
      data-host={host}
      data-link-end={host}
      controls={
        <>
          {form === 'folded' ? menu : form === 'compact' ? <small>{strings.ownContainer}</small> : null}
          {connection === 'down' ? <ProcessButton machine={client} name={name} ends="stop" /> : null}
          <span className={`network-status ${connection}`}>
            {connection === 'failed' ? strings.cannot[kind] : strings.connections[connection]}
          </span>
        </>
      }
    >
      <ol>
        {STEPS.slice(0, connection === 'down' ? 1 : undefined).map((step, i) => {
          const status = steps[step] === 'failed' && connection === 'unknown' ? 'unknown' : steps[step];
          return form === 'folded' && steps[step] !== 'failed' ? null : (
            <li key={step} className={`step-${status}`} data-step={step}>
              <i data-anchor={`${host} ${step}`}>{i + 1}</i>
              <div>
                <b>{strings.steps[step]}</b>
                {details[step]}
                {steps[step] === 'failed' && problem !== null ? <p>{strings.problems.cause(problem)}</p> : null}
              </div>
              {status === 'waiting' ? null : <Icon name={ICONS[status]} size={14} />}
              <span className="sr-only">{strings.statuses[status]}</span>
            </li>
          );
        })}
      </ol>
      {hasApply ? <ApplyButton draft={draft} /> : null}
      {form === 'full' ? <LogExcerpt name={name} lines={client.log} /> : null}
    </ClientCard>
  );
}
