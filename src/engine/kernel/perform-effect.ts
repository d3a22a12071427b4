import { unreachable } from './assert.ts';
import {
  appendToFile,
  deleteFile,
  renameFile,
  replaceFile,
  resizeFile,
  touchFile,
  writeIntoFile,
  type FileTree,
} from './files.ts';
import type { DiskEffect } from './system.ts';

/** Applies a disk effect to a file tree immediately, with no page cache or latency. */
export function performEffect(files: FileTree, effect: DiskEffect): FileTree {
  switch (effect.type) {
    case 'append':
      return appendToFile(files, effect.path, effect.bytes);
    case 'write':
      return writeIntoFile(files, effect.path, effect);
    case 'replace':
      return replaceFile(files, effect.path, effect.bytes);
    case 'resize':
      return resizeFile(files, effect.path, effect.sizeBytes);
    case 'rename':
      return renameFile(files, effect.from, effect.to);
    case 'delete':
      return deleteFile(files, effect.path);
    case 'utimes':
      return touchFile(files, effect.path, effect.modifiedMs);
    case 'flush':
    case 'read':
      return files;
    default:
      return unreachable(effect);
  }
}
