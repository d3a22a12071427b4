import { sum } from 'd3-array';
import { memo } from 'react';
import { idRanges } from '../../projection/narration/format.ts';
import type { MetadataView, QuorumServerView } from '../../projection/view.ts';
import { showZnode } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { focusKey, focusPartition } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { measure } from '../interactions/measure.ts';
import { outlineOf, type Rect } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/stage-types.ts';
import { machineAppearance, unresponsiveLeader } from './appearance.ts';
import { FrameShape } from './CardFrame.tsx';
import { Pressable } from './Pressable.tsx';
import { SvgText } from './SvgText.tsx';

/** Draws the ZooKeeper ensemble and the committed cluster metadata, which appears nowhere else on the stage. */
export const EnsembleStrip = memo(function EnsembleStrip({ layout }: { readonly layout: StageLayout }) {
  const ensemble = usePlayground((state) => state.view.quorum);
  const strings = useStrings();
  const { strip } = layout;
  const spare = Math.max(0, ensemble.inQuorumCount - Math.floor(ensemble.servers.length / 2) - 1);
  const quorum =
    ensemble.inQuorumCount > 0
      ? strings.stage.quorum(ensemble.inQuorumCount, ensemble.servers.length, spare)
      : strings.stage.noQuorum;
  const isOnEdge = spare === 0 && ensemble.servers.length > 1;
  const color =
    ensemble.inQuorumCount <= ensemble.servers.length / 2 ? 'var(--out)' : isOnEdge ? 'var(--dirty)' : 'var(--isr)';
  // "0/3" would suggest that servers without a quorum are down.
  const short = ensemble.inQuorumCount > 0 ? `${ensemble.inQuorumCount}/${ensemble.servers.length}` : quorum;
  if (layout.form === 'phone') return <PhoneStrip strip={strip} quorum={short} spoken={quorum} color={color} />;
  return (
    <g>
      <rect {...outlineOf(strip)} rx={12} fill="var(--card)" stroke="var(--line)" strokeWidth={1.2} />
      <SvgText x={strip.x + 14} y={strip.y + 23} text="ZooKeeper" size={13} bold />
      <g>
        <title>{ensemble.inQuorumCount === 0 ? quorum : strings.stage.spare(spare)}</title>
        <SvgText
          x={strip.x + 14}
          y={strip.y + 40}
          text={quorum}
          size={11}
          color={color}
          maxWidth={layout.servers[0] === undefined ? 92 : layout.servers[0].x - strip.x - 18}
        />
      </g>
      {layout.servers.map((placed) => {
        const server = ensemble.servers.find((row) => row.host === placed.host);
        return server === undefined ? null : <Server key={placed.host} server={server} box={placed} />;
      })}
      <path d={`M${layout.truth.x - 8} ${strip.y + 10}v${strip.height - 20}`} stroke="var(--line)" />
      <MetadataSummary bounds={layout.truth} />
    </g>
  );
});

function Server({ server, box }: { readonly server: QuorumServerView; readonly box: Rect }) {
  const { playground } = usePage();
  const strings = useStrings();
  const isSelected = usePlayground(
    (state) => state.uiState.selected?.kind === 'machine' && state.uiState.selected.host === server.host,
  );
  const appearance = usePlayground((state) => machineAppearance(server, state.view.quorum.servers, state.view.links));
  const alive = appearance === 'live' || appearance === 'isolated';
  const leads = alive && server.role === 'leading';
  const word =
    appearance === 'isolated'
      ? strings.stage.chips.cut
      : alive
        ? strings.stage.roles[server.role]
        : strings.stage.processes[server.process];
  const ink =
    appearance === 'isolated'
      ? 'var(--out)'
      : leads
        ? 'var(--control)'
        : server.role === 'looking' && alive
          ? 'var(--dirty)'
          : alive
            ? 'var(--ink-2)'
            : 'var(--out)';
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, {
      menu: { kind: 'machine', host: server.host, peer: null, at },
      selected: { kind: 'machine', host: server.host },
    });
  return (
    <Pressable
      press={openMenu}
      data-host={server.host}
      label={`${server.host}, ${word}`}
      hasMenu
      hit={
        <rect
          className="hit"
          {...outlineOf(box)}
          rx={8}
          fill={leads ? 'var(--control-soft)' : alive ? 'var(--raised)' : 'var(--bg-2)'}
          stroke={isSelected ? 'var(--focus)' : leads ? 'var(--control)' : alive ? 'var(--line)' : 'var(--dead)'}
          strokeWidth={isSelected ? 2 : 1}
          strokeDasharray={appearance === 'dead' ? '4 3' : undefined}
        />
      }
    >
      <g transform={`translate(${box.x} ${box.y})`}>
        <FrameShape appearance={appearance} width={box.width} height={box.height} />
      </g>
      <SvgText
        x={box.x + box.width / 2}
        y={box.y + 15}
        text={server.host}
        size={12}
        bold
        anchor="middle"
        color={alive ? 'var(--ink)' : 'var(--ink-2)'}
      />
      <SvgText
        x={box.x + box.width / 2}
        y={box.y + 28}
        text={word}
        size={11}
        anchor="middle"
        color={ink}
        maxWidth={box.width - 6}
      />
    </Pressable>
  );
}

interface Fact {
  /** The full path, for the Znodes panel. */
  readonly znode: string;
  /** The abbreviated path for display. */
  readonly path: string;
  readonly text: string;
  readonly color: string;
}

/** Returns a note if the focused partition's leader is down but its session has not expired, otherwise null. */
function useUndetectedFailure(): string | null {
  const { stage } = useStrings();
  return usePlayground((state) => {
    const leader = unresponsiveLeader(state.view, focusKey(state));
    const { known, liveBrokers } = state.view.metadata;
    return leader !== null && known && liveBrokers.includes(leader) ? stage.unnoticed(leader) : null;
  });
}

/** Shows three znodes, each as wide as it needs. Paths are truncated before values. */
function MetadataSummary({ bounds }: { readonly bounds: Rect }) {
  const { playground } = usePage();
  const metadata = usePlayground((state) => state.view.metadata);
  const partition = usePlayground(focusPartition);
  const strings = useStrings();
  const facts = factsOf(strings, metadata, partition);
  const unnoticed = useUndetectedFailure();
  const widthsWith = (longestPath: number): number[] =>
    facts.map(
      ({ text, path }) =>
        Math.max(
          measure(text, { size: 13, bold: true }),
          Math.min(longestPath, measure(path, { size: 11, mono: true })),
        ) + 16,
    );
  const whole = widthsWith(Infinity);
  const wished = sum(whole) <= bounds.width ? whole : widthsWith(120);
  const total = sum(wished);
  const spare = Math.max(0, (bounds.width - total) / facts.length);
  let x = bounds.x;
  return (
    <g>
      {facts.map((fact, i) => {
        const width = ((wished[i] ?? 0) * Math.min(total, bounds.width)) / total + spare;
        const at = x;
        x += width;
        return (
          <Pressable
            key={i}
            press={() => showZnode(playground.store, fact.znode)}
            label={`${fact.znode}: ${fact.text}`}
            hit={
              <rect
                className="hit"
                x={at - 6}
                y={bounds.y + 7}
                width={width - 2}
                height={bounds.height - 14}
                rx={7}
                fill="transparent"
              />
            }
          >
            <SvgText
              x={at}
              y={bounds.y + 22}
              size={11}
              maxWidth={width - 10}
              {...(unnoticed !== null && fact === facts.at(-1)
                ? { text: unnoticed, color: 'var(--out)' }
                : { text: fact.path, mono: true, color: 'var(--ink-3)' })}
            />
            <SvgText x={at} y={bounds.y + 40} text={fact.text} size={13} bold color={fact.color} maxWidth={width - 8} />
          </Pressable>
        );
      })}
    </g>
  );
}

function factsOf(strings: Dictionary, metadata: MetadataView, partition: ReturnType<typeof focusPartition>): Fact[] {
  const { stage } = strings;
  if (!metadata.known) return [{ znode: '/', path: '/', text: stage.unknown, color: 'var(--out)' }];
  const facts: Fact[] = [
    {
      znode: '/controller',
      path: '/controller',
      text:
        metadata.controller === null
          ? stage.nobody
          : stage.controllerFact(metadata.controller, metadata.controllerEpoch),
      color: metadata.controller === null ? 'var(--out)' : 'var(--control)',
    },
    {
      znode: '/brokers/ids',
      path: '/brokers/ids',
      text:
        metadata.liveBrokers.length === 0
          ? stage.nobody
          : metadata.liveBrokers.length > 4
            ? idRanges(metadata.liveBrokers)
            : metadata.liveBrokers.join(', '),
      color: metadata.liveBrokers.length === 0 ? 'var(--out)' : 'var(--ink)',
    },
  ];
  if (partition !== null && partition.leader !== null) {
    facts.push({
      znode: `/brokers/topics/${partition.topic}/partitions/${partition.partition}/state`,
      path: `${partition.topic}/partitions/${partition.partition}/state`,
      text: partitionFact(strings, partition),
      color: partition.leader < 0 ? 'var(--out)' : 'var(--leader)',
    });
  }
  return facts;
}

function partitionFact(strings: Dictionary, partition: NonNullable<ReturnType<typeof focusPartition>>): string {
  // Use commas as Kafka's tools do, since "1 2" could be read as twelve.
  const isr = partition.isr.join(',');
  return partition.leader === null || partition.leader < 0
    ? strings.stage.partitionOffline(partition.leaderEpoch, isr)
    : strings.stage.partitionFact(partition.leader, partition.leaderEpoch, isr);
}

interface PhoneStripProps {
  readonly strip: Rect;
  readonly quorum: string;
  /** The longer quorum text for screen readers, including the failures tolerated. */
  readonly spoken: string;
  readonly color: string;
}

/** Shows one partition's committed state in one line on a phone. */
function PhoneStrip({ strip, quorum, spoken, color }: PhoneStripProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const metadata = usePlayground((state) => state.view.metadata);
  const partition = usePlayground(focusPartition);
  const text = !metadata.known
    ? strings.stage.unknown
    : partition === null || partition.leader === null
      ? ''
      : partitionFact(strings, partition);
  const unnoticed = useUndetectedFailure();
  const gold = metadata.known && partition !== null && partition.leader !== null && partition.leader >= 0;
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, { menu: { kind: 'ensemble', at } });
  const name = measure('ZooKeeper', { size: 13, bold: true }) + 20;
  const used = name + measure(quorum, { size: 12 });
  // A short strip needs tighter lines to keep the second off its border.
  const second = strip.height < 34 ? { y: 9, size: 11 } : { y: 12, size: 13 };
  return (
    <Pressable
      press={openMenu}
      label={`ZooKeeper ${spoken}. ${text}`}
      hasMenu
      hit={<rect className="hit" {...outlineOf(strip)} rx={10} fill="var(--card)" stroke="var(--line)" />}
    >
      <SvgText x={strip.x + 12} y={strip.y + strip.height / 2 + 5} text="ZooKeeper" size={13} bold />
      <SvgText x={strip.x + name} y={strip.y + strip.height / 2 + 5} text={quorum} size={12} color={color} />
      <SvgText
        x={strip.x + strip.width - 12}
        y={strip.y + strip.height / 2 + (unnoticed === null ? 5 : second.y)}
        text={text}
        size={unnoticed === null ? 13 : second.size}
        bold
        anchor="end"
        color={gold ? 'var(--leader)' : 'var(--out)'}
        maxWidth={strip.width - used - 24}
      />
      {unnoticed === null ? null : (
        <SvgText
          x={strip.x + strip.width - 12}
          y={strip.y + strip.height / 2 - 3}
          text={unnoticed}
          size={11}
          anchor="end"
          color="var(--out)"
        />
      )}
    </Pressable>
  );
}
