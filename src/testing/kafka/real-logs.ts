import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { emptyTree, replaceFile, type FileTree } from '../../engine/kernel/files.ts';
import { decodeOffsetCheckpoint } from '../../engine/log/checkpoint-files.ts';
import { parseLogDirName } from '../../engine/log/file-names.ts';
import { loadLog } from '../../engine/log/load.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { readMetaProperties } from '../../engine/log/meta-properties.ts';
import { newTestDisk, perform, testConfig } from '../../engine/log/log.test-support.ts';

export interface LoadResult {
  readonly title: string;
  readonly problem: string | null;
}

/**
 * Checks that our log loads every partition of a log dir that a real broker closed, up to the checkpointed offset and
 * without truncation.
 */
export function loadRealLogs(logDir: string): readonly LoadResult[] {
  const files = treeOf(logDir);
  const checkpoint = decodeOffsetCheckpoint(
    utf8Decode(new Uint8Array(readFileSync(join(logDir, 'recovery-point-offset-checkpoint')))),
    'recovery-point-offset-checkpoint',
  );
  if (!checkpoint.ok) return [{ title: 'we read the checkpoint of a real broker', problem: checkpoint.message }];
  const properties = readMetaProperties(files);
  const first: LoadResult = {
    title: 'we read meta.properties of a real broker',
    problem: properties.ok ? null : properties.message,
  };
  const partitions = checkpoint.entries.map(({ topic, partition, offset }): LoadResult => {
    const title = `our log loads ${topic}-${partition} as a real broker left it, to offset ${offset}`;
    return { title, problem: loadError(files, { topic, partition, offset }) };
  });
  return [first, ...partitions];
}

function loadError(
  files: FileTree,
  log: { readonly topic: string; readonly partition: number; readonly offset: number },
): string | null {
  const { topic, partition, offset } = log;
  for (const cleanShutdown of [true, false]) {
    const disk = newTestDisk(files);
    const options = {
      topic,
      partition,
      logId: 1,
      config: testConfig(),
      cleanShutdown,
      recoveryPoint: cleanShutdown ? offset : 0,
      logStartOffset: 0,
    };
    const loaded = loadLog(disk.files, options, disk.scope);
    if (!loaded.ok) return loaded.message;
    perform(disk);
    if (loaded.log.logEndOffset !== offset)
      return `it ends at ${loaded.log.logEndOffset}${cleanShutdown ? '' : ' after recovery'}`;
  }
  return null;
}

/** Loads one partition of a log dir with our log and returns its batches. */
export function batchesOf(
  logDir: string,
  at: { readonly topic: string; readonly partition: number },
): readonly Uint8Array[] {
  const disk = newTestDisk(treeOf(logDir));
  const loaded = loadLog(
    disk.files,
    { ...at, logId: 1, config: testConfig(), cleanShutdown: true, recoveryPoint: 0, logStartOffset: 0 },
    disk.scope,
  );
  if (!loaded.ok) throw new Error(loaded.message);
  return batchesBetween(loaded.log, 0, loaded.log.logEndOffset);
}

function treeOf(logDir: string): FileTree {
  let files = emptyTree();
  for (const name of namesWithoutTempFiles(logDir)) {
    const path = join(logDir, name);
    if (!statSync(path).isDirectory()) files = replaceFile(files, name, new Uint8Array(readFileSync(path)));
    else if (parseLogDirName(name) !== null)
      for (const file of namesWithoutTempFiles(path))
        files = replaceFile(files, `${name}/${file}`, new Uint8Array(readFileSync(join(path, file))));
  }
  return files;
}

/** Lists a folder without its temporary checkpoint files, which a running broker may rename before they are read. */
function namesWithoutTempFiles(folder: string): readonly string[] {
  return readdirSync(folder).filter((name) => !name.endsWith('.tmp'));
}
