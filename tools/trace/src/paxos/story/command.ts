import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StoryOptions } from './handler.js';

export const addStory: CommandDefinition = defineCommand(
  `
Tells a short story of Paxos, message by message: how a value is chosen, or how nodes get in each other's way. Or it tells how a simpler algorithm fails. It can also tell what happened in a simulated run.
[name]               the story (default: list them)
--schedule [branch]  print the story as a run that "synod simulate --replay" repeats
--tell <file>        tell a run that "synod simulate" has saved
--words <whose>      with --tell: in today's words (paxos), or in those of Lamport's paper (parliament)
synod story
synod story duel`,
  async ({ project, color }, name: string | undefined, options: Omit<StoryOptions, 'color'>) =>
    (await import('./handler.js')).storyCommand(project, name, { ...options, color }),
  { words: (option) => option.choices(['paxos', 'parliament']) },
);
