/** The twenty digits of a segment's name are mostly zeros, which are faint. Where a line is too short for it, it goes on behind a folder or a number. */
export function FileName({ name }: { readonly name: string }) {
  const [, folder, zeros, number, rest = name] = /^(.*\/)?(0{6,})(\d+)(.*)$/.exec(name) ?? [];
  return (
    <span className="file-name">
      {folder}
      <wbr />
      {zeros === undefined ? null : <span className="zeros">{zeros}</span>}
      {number}
      <wbr />
      {rest}
    </span>
  );
}
