import type { World } from '../../../engine/world/world-state.ts';
import { projectDisk } from '../disk/project-disk.ts';
import { oneForEachPacket } from '../producer/produce-messages.ts';
import { projectSender } from '../producer/project-sender.ts';
import type { StoryBuilder } from '../story-builder.ts';
import type { StoryView, StoryWatch } from '../story-view.ts';

/** Adds the inside of the machine that a close-up draws to a story. The builder must have read up to the world's time. */
export function withCloseUp(
  story: StoryView,
  world: World,
  builder: StoryBuilder,
  { disk, producer }: StoryWatch,
): StoryView {
  if (disk !== undefined) return { ...story, disk: projectDisk(world, disk, builder) };
  const sender = producer === undefined ? null : projectSender(world, producer, builder);
  return sender === null ? story : { ...story, messages: oneForEachPacket(story.messages), producer: sender };
}
