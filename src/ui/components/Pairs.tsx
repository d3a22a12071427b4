export type Pair = readonly [name: string, value: string | number, look?: 'mono'];

/** Renders name and value pairs. A changed value is remounted to avoid layout shift. */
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
