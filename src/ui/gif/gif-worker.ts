import { serveCalls } from '../../app/workers/serve-calls.ts';
import { GifWriter } from './gif-writer.ts';

serveCalls(Promise.resolve(new GifWriter()));
