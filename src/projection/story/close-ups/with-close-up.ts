import type { World } from '../../../engine/world/world-state.ts';
import { failoversAt, type Replayable } from '../../quorum/measure-failovers.ts';
import { CONTROLLERS_RULES, projectControllers } from '../controllers/controllers-story.ts';
import { projectDisk } from '../disk/project-disk.ts';
import { oneForEachPacket } from '../producer/produce-messages.ts';
import { projectSender } from '../producer/project-sender.ts';
import type { StoryBuilder } from '../story-builder.ts';
import { PARTITION_RULES, type StoryRules } from '../story-rules.ts';
import type { StoryView, StoryWatch } from '../story-view.ts';

/** Returns the rules of any stage, including the close-ups. */
export function rulesOf({ stage }: StoryWatch): StoryRules {
  return stage === 'controllers' ? CONTROLLERS_RULES : PARTITION_RULES;
}

interface CloseUpSource {
  readonly world: World;
  /** It must have read up to the world's time. */
  readonly builder: StoryBuilder;
  readonly branch: Replayable;
}

/** Adds the inside of the machines that a close-up draws to a story. */
export function withCloseUp(
  story: StoryView,
  { stage, disk, producer, failoversUs = [] }: StoryWatch,
  { world, builder, branch }: CloseUpSource,
): StoryView {
  if (stage === 'controllers')
    return {
      ...story,
      controllers: projectControllers(world, builder),
      failovers: failoversAt(branch, failoversUs, world.nowUs),
    };
  if (disk !== undefined) return { ...story, disk: projectDisk(world, disk, builder) };
  const sender = producer === undefined ? null : projectSender(world, producer, builder);
  return sender === null ? story : { ...story, messages: oneForEachPacket(story.messages), producer: sender };
}
