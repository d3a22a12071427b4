import { useMemo, type ReactNode } from 'react';
import type { OpenedMessage } from '../../../projection/flow/open-message.ts';
import type { FileSpan } from '../../../projection/files/span.ts';
import { formatFact } from '../../../projection/why/format-why.ts';
import type { WhyStep } from '../../../projection/why/why-view.ts';
import { selectMessage, showInFlow } from '../../../app/show-message.ts';
import { showView } from '../../../app/store/panels.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { useMedia } from '../../interactions/use-media.ts';
import { clockText } from '../../layout/timeline-layout.ts';
import { NarratedSentence } from '../../narrator/NarratedSentence.tsx';
import { PacketShape } from '../../stage/shared/PacketShape.tsx';
import { HEX_ROW_PX, HexView } from '../files/HexView.tsx';
import { DecodedView } from '../files/DecodedView.tsx';
import { spanKey } from '../files/span-rows.ts';
import { nameOf } from '../files/span-text.ts';
import { useHighlightedSpans } from '../files/use-highlighted-spans.ts';
import { showEvent, showMessage } from '../why/show-step.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';

/** Shows one message's route, times, fields and bytes. */
export function MessagePanel({ opened }: { readonly opened: OpenedMessage }) {
  const strings = usePanelStrings();
  const first = useMemo(() => initiallyExpanded(opened.spans), [opened.spans]);
  const reading = useHighlightedSpans(opened.spans, first);
  usePaletteHandle('messageRows', reading.collapseAll);
  const columns = useMedia('(min-width: 1800px)') ? 16 : 8;
  const lineCount = Math.ceil(opened.bytes.length / columns);
  const { message: text } = strings.flow;
  return (
    <div
      className="message"
      style={{ gridTemplateRows: `auto ${heightOf(reading.rows.length, FIELDS)} auto ${heightOf(lineCount, LINES)}` }}
    >
      <MessageHead opened={opened} />
      <DecodedView
        rows={reading.rows}
        lit={reading.lit}
        highlightedKey={reading.highlightedKey}
        current={reading.current}
        withSizes
        onHover={reading.hoverRow}
        onPick={reading.pickRow}
        onToggle={reading.toggle}
      />
      <h3>
        {text.bytes}
        <small id="byte-read">{reading.lit === null ? '' : text.marked(nameOf(strings.fields, reading.lit))}</small>
      </h3>
      <HexView
        bytes={opened.bytes}
        origin={0}
        spans={opened.spans}
        file={null}
        lit={reading.lit}
        cursor={reading.cursor}
        columns={columns}
        offsetDigits={opened.bytes.length > 0xffff ? 5 : 4}
        onHover={reading.hoverByte}
        onPick={reading.pickByte}
      />
    </div>
  );
}

/** A longer list scrolls within this height. */
const FIELDS = { rowPixels: 24, maxRows: 17 } as const;
const LINES = { rowPixels: HEX_ROW_PX, maxRows: 16 } as const;

function heightOf(
  rows: number,
  { rowPixels, maxRows }: { readonly rowPixels: number; readonly maxRows: number },
): string {
  return `${Math.min(rows, maxRows) * rowPixels + 10}px`;
}

/** Rows beyond this count start collapsed. */
const MAX_OPEN_ROWS = 80;

/** Returns the initially expanded rows: all parts of a message, but not its records. */
function initiallyExpanded(spans: readonly FileSpan[]): ReadonlySet<string> {
  const open = new Set<string>();
  let count = spans.length;
  let level = spans.map((span, i) => ({ span, key: spanKey(span, '', i) }));
  while (level.length > 0 && count < MAX_OPEN_ROWS) {
    const parts = level.filter(({ span }) => span.field === 'messagePart');
    parts.forEach(({ key }) => open.add(key));
    level = parts.flatMap(({ span, key }) =>
      span.children.map((child, i) => ({ span: child, key: spanKey(child, key, i) })),
    );
    count += level.length;
  }
  return open;
}

function MessageHead({ opened }: { readonly opened: OpenedMessage }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = usePanelStrings();
  const view = usePlayground((state) => state.uiState.view);
  const { message, requestId, responseId } = opened;
  const { message: text } = strings.flow;
  return (
    <header>
      <h2>
        <svg width={18} height={18} aria-hidden="true">
          <PacketShape kind={message.kind} x={9} y={9} />
        </svg>
        {message.api}
        <small>{formText(strings, opened)}</small>
      </h2>
      <dl>
        <Row name={text.route}>
          {strings.flow.route(hostName(servers, strings, message.from), hostName(servers, strings, message.to))}
        </Row>
        <Row name={text.time}>{timeText(strings, opened)}</Row>
        {opened.number === null ? null : (
          <Row name={opened.version === null ? 'xid' : text.number}>{opened.number}</Row>
        )}
        {opened.because.length === 0 ? null : (
          <Row name={text.because}>
            {opened.because.map((step, i) => (
              <Cause key={i} step={step} />
            ))}
          </Row>
        )}
      </dl>
      <p className="message-ways">
        <WhyButton question={{ kind: 'message', id: message.id }} about={message.api} />
        {requestId === null ? null : (
          <LinkButton text={text.toRequest} onPress={() => selectMessage(playground, requestId)} />
        )}
        {responseId === null ? null : (
          <LinkButton text={text.toAnswer} onPress={() => selectMessage(playground, responseId)} />
        )}
        {view === 'flow' ? (
          <LinkButton
            text={text.onStage}
            onPress={() => {
              showView(playground.store, 'stage');
              showMessage(playground, message);
            }}
          />
        ) : (
          <LinkButton text={text.inFlow} onPress={() => showInFlow(playground, message)} />
        )}
      </p>
    </header>
  );
}

/** A sentence that links to its event. */
function Cause({ step }: { readonly step: WhyStep }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const language = usePlayground((state) => state.preferences.language);
  return (
    <button type="button" className="message-cause" onClick={() => showEvent(playground, step)}>
      <NarratedSentence sentence={formatFact(servers, language, step.fact)} />
    </button>
  );
}

function Row({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

function LinkButton({ text, onPress }: { readonly text: string; readonly onPress: () => void }) {
  return (
    <button type="button" className="btn slim" onClick={onPress}>
      {text}
    </button>
  );
}

/** Returns a host's display name, with brokers named by id. */
function hostName(servers: Servers, { stage }: Dictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : stage.broker(brokerId);
}

function formText({ flow }: Dictionary, { message, version }: OpenedMessage): string {
  if (version === null) return flow.message.plain(message.sizeBytes);
  return (message.answer ? flow.message.answer : flow.message.request)(version, message.sizeBytes);
}

function timeText({ flow }: Dictionary, { message, deliveryStatus }: OpenedMessage): string {
  const [sent, arrives] = [clockText(message.sentUs, 'millis'), clockText(message.arrivesUs, 'millis')];
  if (deliveryStatus === 'taken') return flow.message.sentAndArrived(sent, arrives);
  if (deliveryStatus === 'underWay') return flow.message.sentAndArrives(sent, arrives);
  return `${flow.message.sent(sent)}; ${flow.fates[deliveryStatus]}`;
}
