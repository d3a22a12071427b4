import { useState, type FormEvent } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';

/** Lets the user follow a record of a partition by its offset. */
export function FollowOffset({ partitionKey: focus }: { readonly partitionKey: string }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const [offset, setOffset] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setUiState(playground.store, {
      clients: { record: { kind: 'offset', key: focus, offset: Number(offset) } },
    });
  };
  return (
    <section className="sec">
      <form className="follow-offset" data-control={strings.clients.follow} onSubmit={submit}>
        <label>
          <span>{strings.clients.followOffset(focus)}</span>
          <input
            type="number"
            min={0}
            required
            value={offset}
            onChange={(event) => setOffset(event.currentTarget.value)}
          />
        </label>
        <button type="submit" className="btn">
          {strings.clients.follow}
        </button>
      </form>
    </section>
  );
}
