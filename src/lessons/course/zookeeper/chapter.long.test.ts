import { playChapter } from '../play-chapter.test-support.ts';
import { zookeeper } from './chapter.ts';

playChapter(zookeeper);
