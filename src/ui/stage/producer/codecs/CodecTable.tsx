import { useShallow } from 'zustand/react/shallow';
import { COMPARED_CODECS, cpuMicrosPerKib, HEADER_BYTES } from '../../../../app/codecs/codec-facts.ts';
import type { ComparedBatch, Comparison } from '../../../../app/codecs/compare-codecs.ts';
import { producerWith } from '../../../../app/codecs/producer-with-codec.ts';
import type { CodecName } from '../../../../engine/kernel/codecs.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { LessonMarks } from '../../shared/CardParts.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { SizeBar } from './SizeBar.tsx';

/** The bars always have room to grow this far beyond the uncompressed size, so that the tabs share one scale. */
const MIN_SCALE = 1.25;

/** Lists each codec's sizes and CPU cost. A further column shows what the run's producers have compressed, if any do. */
export function CodecTable({ comparison }: { readonly comparison: Comparison | null }) {
  const strings = usePanelStrings().codecComparison;
  const hasRun = usePlayground(({ view }) => view.producers.some(({ compression }) => compression !== null));
  const runScale = usePlayground(({ view }) =>
    Math.max(
      ...COMPARED_CODECS.map((codec) => {
        const { compressedBytes = 0, recordBytes = 0 } = producerWith(view.producers, codec)?.compression ?? {};
        return compressedBytes / Math.max(1, recordBytes);
      }),
    ),
  );
  const batches = comparison === null ? [] : [comparison.single, comparison.batch];
  const growths = batches.map(({ sizeBytes }) => Math.max(...Object.values(sizeBytes)) / sizeBytes.none);
  const scale = Math.max(MIN_SCALE, ...growths);
  return (
    <table className={hasRun ? 'codec-table with-run' : 'codec-table'}>
      <thead>
        <tr>
          <th scope="col" className="codec-name">
            {strings.codec}
          </th>
          <th scope="col">
            {strings.single} <small>{strings.singleNote}</small>
          </th>
          <th scope="col">
            {comparison?.isFull === false ? strings.partial : strings.full}{' '}
            <small>{comparison === null ? '' : strings.recordCount(comparison.batch.recordCount)}</small>
          </th>
          {hasRun ? (
            <th scope="col">
              {strings.run} <small>{strings.runNote}</small>
            </th>
          ) : null}
          <th scope="col" className="codec-cpu">
            {strings.cpu} <small>{strings.cpuNote}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        {COMPARED_CODECS.map((codec) => (
          <CodecRow
            key={codec}
            codec={codec}
            comparison={comparison}
            scale={scale}
            runScale={hasRun ? Math.max(scale, runScale) : null}
          />
        ))}
      </tbody>
    </table>
  );
}

interface CodecRowProps {
  readonly codec: CodecName;
  readonly comparison: Comparison | null;
  /** The width of a column, as a multiple of the uncompressed size. */
  readonly scale: number;
  /** The same for the run's column, or null without that column. */
  readonly runScale: number | null;
}

function CodecRow({ codec, comparison, scale, runScale }: CodecRowProps) {
  const strings = usePanelStrings().codecComparison;
  const cpuMicros = usePlayground(({ view }) => cpuMicrosPerKib(codec, view.run.hardware));
  const maxCpuMicros = usePlayground(({ view }) =>
    Math.max(1, ...COMPARED_CODECS.map((each) => cpuMicrosPerKib(each, view.run.hardware))),
  );
  return (
    <tr data-codec={codec} data-subject={useSubject({ kind: 'codec', name: codec })}>
      <th scope="row" className="codec-name">
        {codec}
        <LessonMarks isAt={(target) => target.kind === 'codec' && target.name === codec} />
      </th>
      <BatchCell codec={codec} batch={comparison?.single} scale={scale} />
      <BatchCell codec={codec} batch={comparison?.batch} scale={scale} />
      {runScale === null ? null : <RunCell codec={codec} scale={runScale} />}
      <td className="codec-cpu">
        <span className="codec-figures">
          <span className="cpu-label">{strings.cpu} </span>
          {strings.cpuCost(cpuMicros)}
        </span>
        <span className="cpu-bar" style={{ width: `${(100 * cpuMicros) / maxCpuMicros}%` }} />
      </td>
    </tr>
  );
}

interface CellProps {
  readonly codec: CodecName;
  readonly scale: number;
}

function BatchCell({ codec, batch, scale }: CellProps & { readonly batch: ComparedBatch | undefined }) {
  const strings = usePanelStrings().codecComparison;
  if (batch === undefined) return <td className="codec-size absent">–</td>;
  const { recordCount, sizeBytes } = batch;
  return (
    <td className="codec-size">
      <SizeBar sizeBytes={sizeBytes[codec]} plainBytes={sizeBytes.none} headerBytes={HEADER_BYTES} scale={scale}>
        <b>{strings.bytes(sizeBytes[codec])}</b>{' '}
        <span className="codec-share">{percentOf(sizeBytes[codec] / sizeBytes.none)}</span>
        {recordCount === 1 ? null : <small> {strings.perRecord(Math.round(sizeBytes[codec] / recordCount))}</small>}
      </SizeBar>
    </td>
  );
}

/** Producers may have sent different amounts, so this cell states a share instead of a size. */
function RunCell({ codec, scale }: CellProps) {
  const strings = usePanelStrings().codecComparison;
  const sent = usePlayground(
    useShallow(({ view }) => {
      const producer = producerWith(view.producers, codec);
      return producer?.compression ? { ...producer.compression, name: producer.name } : null;
    }),
  );
  if (sent === null || sent.recordBytes === 0)
    return <td className="codec-size absent">{sent === null ? '–' : strings.nothingYet}</td>;
  return (
    <td className="codec-size">
      <SizeBar sizeBytes={sent.compressedBytes} plainBytes={sent.recordBytes} headerBytes={0} scale={scale}>
        <b>{strings.shareOf(percentOf(sent.compressedBytes / sent.recordBytes), sent.recordBytes)}</b>
        {sent.name === codec ? null : <small> {sent.name}</small>}
      </SizeBar>
    </td>
  );
}

function percentOf(share: number): string {
  return `${Math.round(share * 100)}%`;
}
