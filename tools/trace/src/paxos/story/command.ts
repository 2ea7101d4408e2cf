import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StoryOptions } from './handler.js';

export const addStory: CommandDefinition = defineCommand(
  `
Narrate a Paxos scenario message by message: how a value is chosen, how proposers compete, or how a simpler algorithm fails. With --narrate, describe a saved simulation run instead.
[name]                 the story to narrate (default: list all stories)
--schedule [branch]    print the story as a schedule for "synod simulate --replay"; if the story has alternative endings, branch selects one
--narrate <file>       narrate a schedule saved by "synod simulate"
--terminology <style>  with --narrate: use modern terms (paxos), or those of Lamport's "The Part-Time Parliament" (parliament)
synod story
synod story duel`,
  async ({ project, color }, name: string | undefined, options: Omit<StoryOptions, 'color'>) =>
    (await import('./handler.js')).storyCommand(project, name, { ...options, color }),
  { terminology: (option) => option.choices(['paxos', 'parliament']) },
);
