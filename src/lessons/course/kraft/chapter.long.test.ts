import { playChapter } from '../play-chapter.test-support.ts';
import { kraft } from './chapter.ts';

playChapter(kraft);
