import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

const { run } = testShell('empty-cluster');

test.each([
  'A=blue; echo $A-x ${A}y "$A z" \'$A\' \\$A $NONE. $ a$',
  'A=\'a  b \'; E=; printf \'[%s]\' $A "$A" x${A}y $E "$E" \'\'$A""; echo',
  "A=1 B=$A; A=2 echo $A $B; A=3 sh -c 'echo $A $B'; echo $A",
  'export A="x y" B; B=2; C=3; sh -c \'echo $A $B $C\'; unset A; echo "[$A]"',
  'E=; printf \'[%s]\' ${E:-a b} ${E-c} "${N:-d e}" ${N:-"f g"} ${E+h} ${E:+i} ${N:=j} $N ${#N}',
  'P=/a/b.c.d; echo ${P#*/} ${P##*/} ${P%.*} ${P%%.*} ${P%"*"} ${P%[a-d]} ${P#x}',
  "IFS=,; A=a,,b,; printf '[%s]' $A",
  'N=4; echo $((N * (2 + $N) - 7 / 2 % 2)) $((-${N} + $(echo 1)))',
  'A=$(seq 3); echo $A "$A" `echo b` "$(echo "it\'s")"; B=$(false); echo $?',
  'false && echo a || echo b; true || echo c && echo d; false | true; echo $?; ! true; echo $?',
  'true &&\necho a |\ncat; echo "b\nc" d\\\ne # f; echo g',
  'A=1 | cat; echo "[$A]" a\\;b \'c && d\'; HOME=/h; echo ~/a "~"',
  'set -e; false && echo a; echo b; false; echo c\necho d',
  'A=1; cat <<E; cat <<\'F\'\n{"a": $A, "b": "\\$A \\" it\'s"}\nE\n$A\nF',
  'cat <<E | sort > f && cat f\nb\\$\na\nE',
  "sh -c 'echo a; echo b >&2' 2>&1 >/dev/null | tr b c; sh -c 'echo d >&2' >f 2>&1; cat f; cat none 2>/dev/null || echo $?",
  "echo 'A=$1; echo $A' > s; sh s x; echo 'B=2' > t; . ./t; echo $A $B",
  "printf a; printf 'b\\n'; printf 'c\\nd' | wc -l; printf e > f; echo f >> f; cat f; printf g | tail -1 | wc -c",
  "printf '%s:%d\\n' a 1 b; printf '%5s|%-5s|%.2s|%03d|%+d|%x|%.2f|%c|%b|%%|\\101|%*d\\n' a b xyz -7 1 255 3.14159 word 'a\\tb' 3 1",
  "printf 'a:b:c\\nplain\\n:x\\n' > f; cut -d: -f3,1 f; cut -s -d : -f2- f; cut -c-2,4 f; cut -b2 f; printf 'a\\tb' | cut -f2",
  "printf 'a\\na\\nA\\nb\\na' > f; uniq f; uniq -c f | tr -s ' '; uniq -d f; uniq -u f; uniq -i f; uniq -s1 f",
  "printf 'b 2\\na 10\\nc 2\\n' > f; sort -k2n -k1r f; sort -rn -k2 f; sort -u -k2,2 f; uniq -f1 f",
  'seq 20 > f; grep -n -B1 -A1 5 f; grep -x -e 1 -e 12 f; grep -m2 1 f; grep -q 7 f && grep -c 1 f',
  "echo 'Ab  c,d' | tee f | tr '[:lower:]' A-Z; tr -d ' ,' < f; tr -s ' ,' '\\n' < f",
  "seq 1 3 8; seq -w 9 10; seq -f 'm-%02g' 2; seq 2 -1 1",
  'echo 1 > b.txt; echo 2 > a.txt; echo > .c; ls; ls -r *.txt; cat ?.txt',
])('prints what sh prints for %j', async (script) => {
  const cwd = mkdtempSync(join(tmpdir(), 'highwater-sh-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const { stdout, stderr } = spawnSync('sh', ['-c', script], {
    cwd,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], LC_ALL: 'C' },
  });
  expect(stderr).toBe('');
  expect(await run(`cd '${cwd}'`, ...script.split('\n'))).toEqual(stdout.replace(/\n$/, '').split('\n'));
});
