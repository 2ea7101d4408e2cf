import { didYouMean } from '@synod/conformance/internal';
import { type Project, readAlgorithms, readStoryModels } from '@synod/models/internal';
import {
  type LogStory,
  logScheduleText,
  logStories,
  logStorySchedule,
  narrateSchedule,
  type Story,
  scheduleText,
  stories,
  storySchedules,
  tellLogStory,
  tellStory,
} from '@synod/simulator';
import { InputError } from '@synod/tla';
import { type Colours, colours, wrapToTerminal } from '../../terminal/display.js';
import { plainList } from '../../terminal/table.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { readScheduleFile } from '../schedule-file.js';

export interface StoryOptions {
  /** A branch name, or `true` if the flag has no value. */
  readonly schedule?: string | true;
  readonly tell?: string;
  readonly words?: 'paxos' | 'parliament';
  readonly color: boolean;
}

/**
 * Runs `synod story`, which lists the stories, narrates one, prints its schedule, or narrates a saved schedule.
 *
 * @returns the exit code
 * @throws InputError if the story or branch does not exist, or the file is not a schedule
 */
export async function storyCommand(
  project: () => Promise<Project>,
  name: string | undefined,
  options: StoryOptions,
): Promise<0> {
  validateOptions(name, options);
  const { tell, words } = options;
  const text =
    tell === undefined
      ? await renderStory(project, name, options)
      : narrateSchedule(readScheduleFile(tell), { words });
  // A schedule is machine-readable, so it is not wrapped.
  await writeToStandardOutput([options.schedule === undefined ? wrapToTerminal(text) : text]);
  return 0;
}

async function renderStory(
  project: () => Promise<Project>,
  name: string | undefined,
  options: StoryOptions,
): Promise<string> {
  const generated = await counterexampleStories(await project());
  if (name === undefined) return listText(generated, colours(options.color));
  const story = generated.find((candidate) => candidate.name === name);
  if (story === undefined) return renderScriptedStory(name, options, generated);
  if (options.schedule === undefined) return story.narrate(colours(options.color));
  const message = `the story ${name} is found by a search in a specification, and has no schedule`;
  throw new InputError('options', message);
}

function renderScriptedStory(
  name: string,
  { schedule, color }: StoryOptions,
  generated: readonly CounterexampleStory[],
): string {
  const branch = schedule === true ? undefined : schedule;
  const logStory = logStories.find((candidate) => candidate.name === name);
  if (schedule !== undefined) {
    return logStory === undefined
      ? storyScheduleText(findStory(name, generated), branch)
      : logStoryScheduleText(logStory, branch);
  }
  const { bold } = colours(color);
  const text = logStory === undefined ? tellStory(findStory(name, generated)) : tellLogStory(logStory);
  return text.replaceAll(/^(.+)(?=\n([=-])\2*$)/gmu, (title) => bold(title));
}

function validateOptions(name: string | undefined, options: StoryOptions): void {
  const message = optionConflict(name, options);
  if (message !== undefined) throw new InputError('options', message);
}

function optionConflict(
  name: string | undefined,
  { schedule, tell, words }: StoryOptions,
): string | undefined {
  if (tell !== undefined && name !== undefined)
    return 'give the name of a story, or --tell FILE, and not both';
  if (schedule !== undefined && tell !== undefined) {
    return '--schedule is for a story: what --tell is given is a schedule already';
  }
  if (schedule !== undefined && name === undefined) {
    return '--schedule is for a story: name it before ("synod story" lists them)';
  }
  return words !== undefined && tell === undefined ? '--words is for --tell: a story has its own' : undefined;
}

/**
 * Finds a story by name.
 *
 * @param others further stories to consider for the suggestion
 * @throws InputError if there is no such story
 */
export function findStory(name: string, others: readonly { readonly name: string }[] = []): Story {
  const story = stories.find((candidate) => candidate.name === name);
  if (story !== undefined) return story;
  const suggestion = didYouMean(
    name,
    [...stories, ...logStories, ...others].map((candidate) => candidate.name),
  );
  throw new InputError(
    'story',
    `there is no story ${JSON.stringify(name)}${suggestion}: "synod story" lists them`,
  );
}

/** Serializes a log story's schedule. @throws InputError if a branch is named, because log stories have none */
function logStoryScheduleText(story: LogStory, branch: string | undefined): string {
  if (branch === undefined) return logScheduleText(logStorySchedule(story));
  throw new InputError('branch', `the story ${story.name} has no branches: give --schedule alone`);
}

/**
 * Serializes a story's schedule.
 *
 * @param branch selects the schedule if the story has several
 * @throws InputError if the branch does not exist, or is required and missing
 */
export function storyScheduleText(story: Story, branch: string | undefined): string {
  const all = storySchedules(story);
  const names = all.map(({ name }) => name);
  const [only] = all;
  if (only !== undefined && all.length === 1 && branch === undefined) return scheduleText(only.schedule);
  const found = all.find(({ name }) => name === branch);
  if (found !== undefined) return scheduleText(found.schedule);
  const problem =
    branch === undefined
      ? `the story ${story.name} goes in several ways`
      : `the story ${story.name} has no branch ${JSON.stringify(branch)}${didYouMean(branch, names)}`;
  throw new InputError('branch', `${problem}: give --schedule one of ${names.join(', ')}`);
}

/** Lists the stories, one per line. */
function listText(generated: readonly CounterexampleStory[], paint: Colours): string {
  const scripted = [...stories, ...logStories];
  const width = Math.max(...[...scripted, ...generated].map(({ name }) => name.length));
  const lines = (all: readonly Pick<CounterexampleStory, 'name' | 'summary'>[]): string =>
    plainList(
      all.map(({ name, summary }) => [name.padEnd(width), summary]),
      paint,
    );
  return `${[
    lines(scripted),
    '',
    'How other algorithms fail, found by a search each time:',
    lines(generated),
    '',
    '"synod story NAME" tells one.',
  ].join('\n')}\n`;
}

/** A story that is not scripted, but generated from a counterexample each time that it is requested. */
export interface CounterexampleStory {
  readonly name: string;
  readonly summary: string;
  readonly narrate: (paint: Colours) => Promise<string>;
}

/** The stories of how algorithms fail, in the order of the study. */
async function counterexampleStories(project: Project): Promise<readonly CounterexampleStory[]> {
  const [algorithms, models] = await Promise.all([readAlgorithms(project), readStoryModels(project)]);
  return [
    ...algorithms.flatMap((algorithm): readonly CounterexampleStory[] => {
      const { story: name, title, alone: summary = title } = algorithm;
      if (name === undefined) return [];
      return [
        {
          name,
          summary,
          narrate: async (paint) => (await loadNarrator()).narrateAlgorithm(algorithm, paint),
        },
      ];
    }),
    ...models.map((model): CounterexampleStory => {
      const { story: name, title: summary } = model;
      return {
        name,
        summary,
        narrate: async (paint) => (await loadNarrator()).narrateModel(project, model, paint),
      };
    }),
  ];
}

/** Loaded lazily, because it imports the compiler. */
const loadNarrator = (): Promise<typeof import('./narrate.js')> => import('./narrate.js');
