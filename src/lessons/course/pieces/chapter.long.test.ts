import { playChapter } from '../play-chapter.test-support.ts';
import { thePieces } from './chapter.ts';

playChapter(thePieces);
