export type Pair = readonly [name: string, value: string | number, look?: 'mono'];

/** Names with their values. Another value is another text, not the same one a little further left. */
export function Pairs({ rows }: { readonly rows: readonly Pair[] }) {
  return (
    <dl className="stack pairs">
      {rows.map(([name, value, look]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd key={value} className={look}>
            {value}
          </dd>
        </div>
      ))}
    </dl>
  );
}
