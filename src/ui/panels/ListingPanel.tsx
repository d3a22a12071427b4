import { javaListing } from '../../projection/application-code.ts';
import { listingOf, type Listing } from '../../projection/clients/consumer-listing.ts';
import type { View } from '../../projection/view.ts';
import { CodeListing } from '../components/CodeListing.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';

/** Shows a client's program, which cannot be edited here, and marks the running line. */
export function ListingPanel({ host }: { readonly host: string }) {
  const { listing: strings, stage } = usePanelStrings();
  const consumers = usePlayground(({ view }) => view.consumers);
  const applications = usePlayground(({ view }) => view.applications);
  const listing = listingOn({ consumers, applications }, host);
  if (listing === null) return null;
  const consumer = consumers.find((one) => one.host === host);
  const isBuiltIn = applications?.instances.some((one) => one.host === host) !== true;
  const commit = consumer?.group === null || !isBuiltIn ? undefined : consumer?.application.commit;
  return (
    <div className="stack listing-panel">
      <CodeListing label={strings.codeOf(host)} lines={listing.lines} markedLine={listing.line} />
      <section className="stack sec">
        {consumer === undefined || consumer.process === 'running' ? null : (
          <p className="note bad">{`${host}: ${stage.processes[consumer.process]}`}</p>
        )}
        {consumer?.processor?.step === 'aborting' || consumer?.processor?.step === 'fenced' ? (
          <p className="note bad">{strings[consumer.processor.step]}</p>
        ) : null}
        {commit === 'auto' || commit === 'never' ? <p className="note">{strings.commits[commit]}</p> : null}
        {isBuiltIn ? <p className="note">{strings.readOnly}</p> : null}
      </section>
    </div>
  );
}

function listingOn(
  { consumers, applications }: Pick<View, 'consumers' | 'applications'>,
  host: string,
): Listing | null {
  const instance = applications?.instances.find((one) => one.host === host);
  if (instance !== undefined) return { lines: javaListing(instance.spec), line: instance.execution?.line ?? null };
  const consumer = consumers.find((one) => one.host === host);
  return consumer === undefined ? null : listingOf(consumer);
}
