import { sum } from 'd3-array';
import { memo } from 'react';
import { idRanges } from '../../../projection/narration/format.ts';
import type { MetadataView, QuorumServerView } from '../../../projection/view.ts';
import { showZnode, showPanel } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { focusKey, focusPartition } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { measure } from '../../interactions/measure.ts';
import { outlineOf, type Rect } from '../../layout/geometry.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { machineAppearance, unresponsiveLeader } from '../shared/appearance.ts';
import { FrameShape } from './CardFrame.tsx';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { quorumStatusOf, serverRoleText } from '../../i18n/quorum-status.ts';
import { DETAILED_SERVER_WIDTH } from '../../layout/strip-layout.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';

/** Draws the ZooKeeper ensemble or controller quorum, and the committed cluster metadata, which appears nowhere else on the stage. */
export const EnsembleStrip = memo(function EnsembleStrip({ layout }: { readonly layout: StageLayout }) {
  const ensemble = usePlayground((state) => state.view.quorum);
  const strings = useStrings();
  const { strip } = layout;
  const { store } = usePage().playground;
  const mode = usePlayground((state) => state.view.run.mode);
  const { short, long: quorum, spare, color } = quorumStatusOf(strings, ensemble, mode);
  const name = strings.controlPlane.names[mode];
  if (layout.form === 'phone')
    return <PhoneStrip strip={strip} title={name} quorum={short} spoken={quorum} color={color} />;
  const title = mode === 'kraft' ? strings.controlPlane.shortQuorum : name;
  const labelWidth = layout.servers[0] === undefined ? 92 : layout.servers[0].x - strip.x - 18;
  return (
    <g>
      <rect {...outlineOf(strip)} rx={12} fill="var(--card)" stroke="var(--line)" strokeWidth={1.2} />
      <Pressable
        press={(at) => setUiState(store, { menu: { kind: 'ensemble', at } })}
        label={`${strings.controlPlane.versions[mode]}: ${quorum}`}
        hasMenu
        hit={
          <rect
            className="hit"
            x={strip.x + 6}
            y={strip.y + 7}
            width={labelWidth + 8}
            height={strip.height - 14}
            rx={7}
            fill="transparent"
          />
        }
      >
        <SvgText x={strip.x + 14} y={strip.y + 23} text={title} size={13} bold />
        <title>{ensemble.inQuorumCount === 0 ? quorum : strings.stage.spare(spare)}</title>
        <SvgText x={strip.x + 14} y={strip.y + 40} text={quorum} size={11} color={color} maxWidth={labelWidth} />
      </Pressable>
      {layout.servers.map((placed) => {
        const server = ensemble.servers.find((row) => row.host === placed.host);
        return server === undefined ? null : <Server key={placed.host} server={server} box={placed} />;
      })}
      <path d={`M${layout.metadataArea.x - 8} ${strip.y + 10}v${strip.height - 20}`} stroke="var(--line)" />
      <MetadataSummary bounds={layout.metadataArea} />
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
  const mode = usePlayground((state) => state.view.run.mode);
  const alive = appearance === 'live' || appearance === 'isolated';
  const leads = alive && server.role === 'leading';
  const word =
    appearance === 'isolated'
      ? strings.stage.chips.cut
      : alive
        ? serverRoleText(strings, server, mode)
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
  const hasDetails = box.width >= DETAILED_SERVER_WIDTH && server.role !== 'none';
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
      {hasDetails ? (
        <>
          <SvgText x={box.x + 7} y={box.y + 15} text={server.host} size={12} bold />
          <SvgText
            x={box.x + box.width - 7}
            y={box.y + 15}
            text={word}
            size={11}
            anchor="end"
            color={ink}
            maxWidth={box.width - 48}
          />
          <SvgText
            x={box.x + 7}
            y={box.y + 28}
            text={`${strings.stage.epoch(server.epoch)} · ${strings.stage.logEnd(server.logPosition)}`}
            size={11}
            color="var(--ink-2)"
            maxWidth={box.width - 10}
          />
        </>
      ) : (
        <>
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
        </>
      )}
    </Pressable>
  );
}

interface Fact {
  /** The full path, for the Znodes panel. */
  readonly znode: string;
  /** The abbreviated path for display, or in KRaft mode the name of the fact. */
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

/** Shows three facts of the committed metadata, each as wide as it needs. Paths are truncated before values. */
function MetadataSummary({ bounds }: { readonly bounds: Rect }) {
  const { playground } = usePage();
  const metadata = usePlayground((state) => state.view.metadata);
  const partition = usePlayground(focusPartition);
  const strings = useStrings();
  const mode = usePlayground((state) => state.view.run.mode);
  const facts = factsOf(strings, metadata, partition, mode);
  const mono = mode === 'zookeeper';
  const unnoticed = useUndetectedFailure();
  const widthsWith = (longestPath: number): number[] =>
    facts.map(
      ({ text, path }) =>
        Math.max(measure(text, { size: 13, bold: true }), Math.min(longestPath, measure(path, { size: 11, mono }))) +
        16,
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
            press={() =>
              mode === 'kraft' ? showPanel(playground.store, 'metadata') : showZnode(playground.store, fact.znode)
            }
            label={`${mode === 'kraft' ? fact.path : fact.znode}: ${fact.text}`}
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
                : { text: fact.path, mono, color: 'var(--ink-3)' })}
            />
            <SvgText x={at} y={bounds.y + 40} text={fact.text} size={13} bold color={fact.color} maxWidth={width - 8} />
          </Pressable>
        );
      })}
    </g>
  );
}

function factsOf(
  strings: Dictionary,
  metadata: MetadataView,
  partition: ReturnType<typeof focusPartition>,
  mode: ClusterMode,
): Fact[] {
  const { stage, controlPlane } = strings;
  const isKRaft = mode === 'kraft';
  if (!metadata.known)
    return [{ znode: '/', path: isKRaft ? '__cluster_metadata' : '/', text: stage.unknown, color: 'var(--out)' }];
  const facts: Fact[] = [
    {
      znode: '/controller',
      path: isKRaft ? controlPlane.activeController : '/controller',
      text:
        metadata.controller === null
          ? stage.nobody
          : strings.modes[mode].controllerFact(metadata.controller, metadata.controllerEpoch),
      color: metadata.controller === null ? 'var(--out)' : 'var(--control)',
    },
    {
      znode: '/brokers/ids',
      path: isKRaft ? controlPlane.unfencedBrokers : '/brokers/ids',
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
      path: isKRaft ? partition.key : `${partition.topic}/partitions/${partition.partition}/state`,
      text: partitionFact(strings, partition),
      color: partition.leader < 0 ? 'var(--out)' : 'var(--leader)',
    });
  }
  return facts;
}

function partitionFact(strings: Dictionary, partition: NonNullable<ReturnType<typeof focusPartition>>): string {
  // Use commas as Kafka's tools do, since "1 2" could be read as twelve.
  const { elr = [] } = partition;
  const isr = (partition.isr.join(',') || '–') + (elr.length === 0 ? '' : `, ELR ${elr.join(',')}`);
  return partition.leader === null || partition.leader < 0
    ? strings.stage.partitionOffline(partition.leaderEpoch, isr)
    : strings.stage.partitionFact(partition.leader, partition.leaderEpoch, isr);
}

interface PhoneStripProps {
  readonly strip: Rect;
  readonly title: string;
  readonly quorum: string;
  /** The longer quorum text for screen readers, including the failures tolerated. */
  readonly spoken: string;
  readonly color: string;
}

/** Shows one partition's committed state in one line on a phone. */
function PhoneStrip({ strip, title, quorum, spoken, color }: PhoneStripProps) {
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
  const name = measure(title, { size: 13, bold: true }) + 20;
  const used = name + measure(quorum, { size: 12 });
  // A short strip needs tighter lines to keep the second off its border.
  const second = strip.height < 34 ? { y: 9, size: 11 } : { y: 12, size: 13 };
  return (
    <Pressable
      press={openMenu}
      label={`${title} ${spoken}. ${text}`}
      hasMenu
      hit={<rect className="hit" {...outlineOf(strip)} rx={10} fill="var(--card)" stroke="var(--line)" />}
    >
      <SvgText x={strip.x + 12} y={strip.y + strip.height / 2 + 5} text={title} size={13} bold />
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
