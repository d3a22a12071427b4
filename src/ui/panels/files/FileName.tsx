/** Renders a file name with its leading zeros dimmed, allowing line breaks after the folder and the number. */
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
