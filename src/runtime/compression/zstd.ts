import { required } from '../../engine/kernel/assert.ts';
import { hasAllowedWindows } from './zstd-windows.ts';
import { download } from '../../downloads/download.ts';

/** The frame magic number in little-endian order. */
const MAGIC = [0x28, 0xb5, 0x2f, 0xfd] as const;

/** The default of `compression.zstd.level`. */
const DEFAULT_LEVEL = 3;

/** A block of WebAssembly memory. */
interface Block {
  readonly ptr: number;
  readonly size: number;
}

/**
 * The reference implementation, which Kafka also uses. The package's own `decompress` has no size limit and rejects the
 * frames of Java clients, which do not state their size. So this module calls the C function behind it.
 */
interface Library {
  compress(bytes: Uint8Array, level: number): Uint8Array;
  readonly _zstdClass: {
    decompress(output: number, capacity: number, input: number, size: number): number;
    isError(result: number): number;
    getErrorName(result: number): string;
  };
  readonly _mainModule: {
    malloc(size: number): Block;
    free(block: Block): void;
    dataToHeap(bytes: Uint8Array): Block;
    heapView(block: Block): Uint8Array;
  };
}

let library: Library | undefined;

export async function loadZstd(): Promise<void> {
  const { Zstd } = await download(() => import('@hpcc-js/wasm-zstd'));
  library = (await Zstd.load()) as unknown as Library;
}

function loaded(): Library {
  return required(library, 'zstd to be loaded for a run that names it');
}

export function compressZstd(bytes: Uint8Array, level: number | null): Uint8Array {
  return loaded().compress(bytes, level ?? DEFAULT_LEVEL);
}

/** Decompresses zstd frames. Returns null if they are invalid or truncated, or the output exceeds `maxBytes`. */
export function decompressZstd(bytes: Uint8Array, maxBytes: number): Uint8Array | null {
  // A corrupt batch header can name zstd in a run that has not loaded it.
  if (MAGIC.some((byte, i) => bytes[i] !== byte) || !hasAllowedWindows(bytes)) return null;
  for (let capacity = 16 * bytes.length; ; capacity *= 8) {
    const result = decompressInto(bytes, Math.min(capacity, maxBytes));
    if (typeof result !== 'string') return result;
    if (result !== 'Destination buffer is too small' || capacity >= maxBytes) return null;
  }
}

/** Returns the content, or the library's error message. */
function decompressInto(bytes: Uint8Array, capacity: number): Uint8Array | string {
  const { _zstdClass: zstd, _mainModule: memory } = loaded();
  const input = memory.dataToHeap(bytes);
  const output = memory.malloc(capacity);
  try {
    const size = zstd.decompress(output.ptr, capacity, input.ptr, input.size);
    return zstd.isError(size) ? zstd.getErrorName(size) : memory.heapView({ ptr: output.ptr, size }).slice();
  } finally {
    memory.free(output);
    memory.free(input);
  }
}
