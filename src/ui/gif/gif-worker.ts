import { serveCalls } from '../../app/workers/serve-calls.ts';
import { GifWriter } from './gif-writer.ts';
import { connectToParent } from '../../downloads/connect-to-parent.ts';

connectToParent();
serveCalls(Promise.resolve(new GifWriter()));
