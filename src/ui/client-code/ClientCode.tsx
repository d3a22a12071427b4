import { useEffect, useRef, useState } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { citedNames } from '../../lessons/shown-code.ts';
import { excerptOf } from '../../projection/clients/client-excerpt.ts';
import type { Listing } from '../../projection/clients/consumer-listing.ts';
import { CodeListing } from '../components/CodeListing.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { useIsPhone } from '../interactions/use-is-phone.ts';
import '../theme/client-code.css';

/**
 * Shows the Java of one of the lesson's clients, as that client is configured at the displayed time. Until the user
 * chooses one, it is the client that the newest paragraph marks.
 */
export function ClientCode({ lesson }: { readonly lesson: Lesson }) {
  const { code, listing: strings } = usePanelStrings();
  const isPhone = useIsPhone();
  const producers = usePlayground(({ view }) => view.producers);
  const consumers = usePlayground(({ view }) => view.consumers);
  const configs = usePlayground(({ view }) => view.configs);
  const network = usePlayground(({ view }) => view.network);
  const [chosen, setChosen] = useState<string | null>(null);
  const hosts = (lesson.showsCode ?? []).filter((name) =>
    [...producers, ...consumers].some((one) => one.host === name),
  );
  const marks = usePlayground(({ uiState }) => uiState.marks);
  const marked = marks.flatMap(({ number, target }) =>
    number === marks.at(-1)?.number && target.kind === 'machine' ? target.host : [],
  );
  const host = hosts.find((one) => one === chosen) ?? hosts.find((one) => marked.includes(one)) ?? hosts[0];
  const listing =
    host === undefined ? null : excerptOf({ producers, consumers, configs, network }, host, citedNames(lesson));
  if (host === undefined || listing === null) return null;
  const step = consumers.find((one) => one.host === host)?.processor?.step;
  return (
    <details className="client-code" open={!isPhone} aria-live="off">
      <summary>{code.excerptOf(host)}</summary>
      {hosts.length > 1 ? (
        <select aria-label={strings.client} value={host} onChange={(event) => setChosen(event.currentTarget.value)}>
          {hosts.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      ) : null}
      <ScrollingListing key={host} label={code.excerptOf(host)} {...listing} />
      {step === 'aborting' || step === 'fenced' ? <p className="note bad">{strings[step]}</p> : null}
    </details>
  );
}

/** Keeps the running line visible, unless the user is pointing at the code or has focused it. */
function ScrollingListing({ label, lines, line }: Listing & { readonly label: string }) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = ref.current;
    const row = line === null ? undefined : box?.querySelectorAll('li')[line - 1];
    if (box === null || row === undefined || box.matches(':hover, :focus')) return;
    // scrollIntoView() would also scroll the lesson's text away.
    box.scrollTop = Math.min(
      row.offsetTop,
      Math.max(box.scrollTop, row.offsetTop + row.offsetHeight - box.clientHeight),
    );
  }, [line]);
  return (
    <div ref={ref} className="client-code-box" role="group" aria-label={label} tabIndex={0}>
      <CodeListing label={label} lines={lines} markedLine={line} />
    </div>
  );
}
