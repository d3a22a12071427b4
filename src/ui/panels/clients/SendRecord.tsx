import { useState, type FormEvent } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { usePanelStrings } from '../../context/use-panel-strings.ts';
import { Icon } from '../../components/Icon.tsx';
import { showNotice } from '../../components/notices.ts';

/** A form that sends one record with a key, headers and partition, and then follows it. */
export function SendRecord({ host }: { readonly host: string }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const { clients, dialog } = strings;
  const topic = usePlayground((state) => state.view.producers.find((row) => row.host === host)?.topic ?? '');
  const partitions = usePlayground(
    (state) => state.view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0,
  );
  const [key, setKey] = useState('');
  const [value, setValue] = useState('hello');
  const [headers, setHeaders] = useState('');
  const [partition, setPartition] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const atUs = playground.session.presentUs();
    const pairs = headersOf(headers);
    void playground.session
      .send({
        type: 'produce',
        client: host,
        topic,
        partition: partition === '' ? null : Number(partition),
        key: key === '' ? null : key,
        value,
        ...(pairs.length === 0 ? {} : { headers: pairs }),
      })
      .then((outcome) => {
        if (!outcome.ok) return showNotice({ kind: 'refused', text: outcome.reason });
        const { shown } = playground.store.getState().uiState.clients;
        setUiState(playground.store, {
          clients: { shown: shown ?? { kind: 'producer', host }, record: { kind: 'sent', client: host, value, atUs } },
        });
      });
  };
  return (
    <section className="sec">
      <h3>{clients.byHand}</h3>
      <form className="by-hand" data-control={clients.byHand} onSubmit={submit}>
        <label className="field">
          <span>{dialog.key}</span>
          <input
            value={key}
            placeholder={dialog.optional}
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => setKey(event.currentTarget.value)}
          />
        </label>
        <label className="field">
          <span>{dialog.value}</span>
          <input
            value={value}
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => setValue(event.currentTarget.value)}
          />
        </label>
        <label className="field">
          <span>{clients.headers}</span>
          <input
            value={headers}
            placeholder="trace=7f, from=page"
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => setHeaders(event.currentTarget.value)}
          />
        </label>
        <label className="field">
          <span>{dialog.partition}</span>
          <select value={partition} onChange={(event) => setPartition(event.currentTarget.value)}>
            <option value="">{dialog.anyPartition}</option>
            {Array.from({ length: partitions }, (_, i) => (
              <option key={i} value={i}>
                {i}
              </option>
            ))}
          </select>
        </label>
        <button type="submit" className="btn pri" disabled={topic === ''}>
          <Icon name="antenna" size={13} />
          {clients.sendAndFollow}
        </button>
      </form>
    </section>
  );
}

/** Parses headers such as `a=1, b=2`. A name alone gets an empty value. */
function headersOf(text: string): readonly { readonly key: string; readonly value: string }[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => {
      const at = part.indexOf('=');
      return at < 0 ? { key: part, value: '' } : { key: part.slice(0, at).trim(), value: part.slice(at + 1).trim() };
    });
}
