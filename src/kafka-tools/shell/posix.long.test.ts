import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { asOneLine } from './parse-line.ts';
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
  const { real, ours } = await outputsOf('sh', script);
  expect(ours).toEqual(real);
});

test.each([
  'for n in {1..3}; do echo "count $n"; done; echo $n',
  'for n in {3..1} {08..10} {0..10..5} {-1..1} {c..a} "{1..2}"; do printf "[$n]"; done; echo',
  'echo b{1..2}-{a..b}; A={1..2}; echo $A',
  'for a in x "y z"\ndo\n  # a comment\n  for b in $(seq 2); do\n    echo $a$b\n  done\ndone | sort -r; echo "[$a]"',
  'for n in 1 2; do cat <<E\n{"id": $((n * 2))}\nE\ndone > f; cat f',
  'for n in {1..10000}; do echo $n; done | tail -1',
  'for n in; do echo a; done; echo $?; for n in 1; do false; done || echo b',
  'set -e; for n in 1 2; do echo $n; false; done; echo a',
  "sh -c 'for n in 1 2; do echo $n; exit; done'",
])('prints what Bash prints for %j', async (script) => {
  const { real, ours } = await outputsOf('bash', script);
  expect(ours).toEqual(real);
});

/** Runs a script in a real shell and in ours, and returns the lines that each prints. */
async function outputsOf(shell: string, script: string): Promise<Record<'real' | 'ours', readonly string[]>> {
  const cwd = mkdtempSync(join(tmpdir(), 'highwater-sh-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const { stdout, stderr } = spawnSync(shell, [...(shell === 'bash' ? ['--norc'] : []), '-c', script], {
    cwd,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], LC_ALL: 'C' },
  });
  expect(stderr).toBe('');
  return { real: stdout.replace(/\n$/, '').split('\n'), ours: await run(`cd '${cwd}'`, ...script.split('\n')) };
}

test('runs a loop that was pasted with its continuation prompts', async () => {
  expect(await run('$ for n in 1 2', '> do', '> echo $n', '> done')).toEqual(['1', '2']);
});

test('joins the lines of a loop for the history', () => {
  expect(asOneLine('for n in 1 2 # both\ndo\n  echo "a # $n"\n\n  sleep 1;\ndone | cat')).toBe(
    'for n in 1 2; do echo "a # $n"; sleep 1; done | cat',
  );
});

test('time prints the simulated time of a command and keeps its status', async () => {
  expect(await run('time sleep 61.5; time false; echo $?', 'time -p for n in 1 2; do sleep 1; done')).toEqual([
    '',
    'real\t1m1.500s',
    '',
    'real\t0m0.000s',
    '1',
    'real 2.00',
  ]);
});
