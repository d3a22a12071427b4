import { useState } from 'react';
import { compareCodecs, type CodecResult, type Comparison } from '../../app/codecs/compare-codecs.ts';
import { fileCodecs } from '../../app/files/file-codecs.ts';
import { byteSize } from '../../projection/narration/format.ts';
import { useStrings } from '../context/playground-context.tsx';
import { Field, Modal } from '../components/Modal.tsx';

const SAMPLE_LINES = 60;
const CITIES = ['Seoul', 'Busan', 'Incheon', 'Daegu', 'Jeju'];

/** Returns sample orders, which are mostly repetitive. */
function sampleText(): string {
  return Array.from({ length: SAMPLE_LINES }, (_, i) => {
    const price = ((i * 7919) % 900) + 100;
    return `{"orderId":${100_000 + i * 37},"customer":"c-${(i * 13) % 17}","city":"${CITIES[i % CITIES.length] ?? ''}","item":"green tea","price":${price},"currency":"KRW"}`;
  }).join('\n');
}

/** Compares the size and speed of Kafka's codecs on the user's text. */
export function CompareCodecsDialog() {
  const strings = useStrings();
  const [text, setText] = useState(sampleText);
  const [perBatch, setPerBatch] = useState('20');
  const [compared, setCompared] = useState<Comparison | null>(null);
  const compare = (): void => {
    void fileCodecs().then((codecs) =>
      setCompared(
        compareCodecs({ text, recordsPerBatch: Math.max(1, Math.floor(Number(perBatch)) || 1) }, codecs, () =>
          performance.now(),
        ),
      ),
    );
  };
  return (
    <Modal
      help="learn/faults"
      title={strings.codecs.title}
      submit={strings.codecs.compare}
      dismiss={strings.dialog.close}
      disabled={text.trim() === ''}
      onSubmit={compare}
    >
      <Field label={strings.codecs.text} hint={strings.codecs.textHint}>
        <textarea
          className="text-lines"
          wrap="off"
          rows={6}
          spellCheck={false}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      <Field label={strings.codecs.perBatch} hint={strings.codecs.perBatchHint}>
        <input
          type="number"
          min={1}
          max={10_000}
          value={perBatch}
          onChange={(event) => setPerBatch(event.currentTarget.value)}
        />
      </Field>
      {compared === null ? null : <Results compared={compared} />}
    </Modal>
  );
}

function Results({ compared }: { readonly compared: Comparison }) {
  const strings = useStrings();
  const [none] = compared.results;
  const plain = none?.bytes ?? 0;
  return (
    <>
      <table className="grid codecs">
        <thead>
          <tr>
            <th scope="col">{strings.codecs.codec}</th>
            <th scope="col">{strings.codecs.size}</th>
            <th scope="col">{strings.codecs.ratio}</th>
            <th scope="col">{strings.codecs.compressing}</th>
            <th scope="col">{strings.codecs.opening}</th>
          </tr>
        </thead>
        <tbody>
          {compared.results.map((one) => (
            <tr key={one.codec}>
              <th scope="row">{one.codec}</th>
              <td className="num">
                <span className="codec-bar" aria-hidden="true">
                  <i style={{ width: `${plain === 0 ? 0 : Math.min(100, (one.bytes / plain) * 100)}%` }} />
                </span>
                {byteSize(one.bytes)}
              </td>
              <td className="num">{one.bytes === 0 ? '–' : `${(plain / one.bytes).toFixed(2)}×`}</td>
              <Cost one={one} ms={one.compressMs} plainBytes={plain} />
              <Cost one={one} ms={one.openMs} plainBytes={plain} />
            </tr>
          ))}
        </tbody>
      </table>
      <p className="note">{strings.codecs.note(compared.recordCount, none?.batchCount ?? 0)}</p>
    </>
  );
}

const KIBI = 1024;

/** Formats a throughput, with one decimal place below 10. */
function speed(mebibytesPerSecond: number): string {
  return mebibytesPerSecond.toFixed(mebibytesPerSecond < 10 ? 1 : 0);
}

function Cost({
  one,
  ms,
  plainBytes,
}: {
  readonly one: CodecResult;
  readonly ms: number | null;
  readonly plainBytes: number;
}) {
  if (ms === null || one.bytes === 0) return <td className="num">–</td>;
  return (
    <td className="num">
      {ms.toFixed(ms < 10 ? 2 : 0)} ms
      {ms > 0 ? <small>{speed(plainBytes / KIBI / KIBI / (ms / 1000))} MiB/s</small> : null}
    </td>
  );
}
