import { didYouMean } from '@synod/conformance/internal';
import type { Project } from '@synod/models/internal';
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
import { readAlgorithms, readStoryModels } from '../study/algorithms.js';

export interface StoryOptions {
  /** A branch, or `true` where none is named. */
  readonly schedule?: string | true;
  readonly tell?: string;
  readonly words?: 'paxos' | 'parliament';
  readonly color: boolean;
}

/**
 * `synod story`: lists the stories, tells one, prints its schedule, or tells a schedule that was saved.
 *
 * @returns the exit code
 * @throws InputError if there is no such story or branch, or the file is not a schedule
 */
export async function storyCommand(
  project: () => Promise<Project>,
  name: string | undefined,
  options: StoryOptions,
): Promise<0> {
  refuseCombinations(name, options);
  const { tell, words } = options;
  const text =
    tell === undefined
      ? await storyOf(project, name, options)
      : narrateSchedule(readScheduleFile(tell), { words });
  // A schedule is for programs.
  await writeToStandardOutput([options.schedule === undefined ? wrapToTerminal(text) : text]);
  return 0;
}

async function storyOf(
  project: () => Promise<Project>,
  name: string | undefined,
  options: StoryOptions,
): Promise<string> {
  const searched = await searchedStories(await project());
  if (name === undefined) return listText(searched, colours(options.color));
  const story = searched.find((one) => one.name === name);
  if (story === undefined) return simulatedStory(name, options, searched);
  if (options.schedule === undefined) return story.tell(colours(options.color));
  const message = `the story ${name} is found by a search in a specification, and has no schedule`;
  throw new InputError('options', message);
}

function simulatedStory(
  name: string,
  { schedule, color }: StoryOptions,
  searched: readonly SearchedStory[],
): string {
  const branch = schedule === true ? undefined : schedule;
  const ofLog = logStories.find((one) => one.name === name);
  if (schedule !== undefined) {
    return ofLog === undefined
      ? scheduleOf(storyCalled(name, searched), branch)
      : logScheduleOf(ofLog, branch);
  }
  const { bold } = colours(color);
  const text = ofLog === undefined ? tellStory(storyCalled(name, searched)) : tellLogStory(ofLog);
  return text.replaceAll(/^(.+)(?=\n([=-])\2*$)/gmu, (title) => bold(title));
}

function refuseCombinations(name: string | undefined, options: StoryOptions): void {
  const message = wrongCombination(name, options);
  if (message !== undefined) throw new InputError('options', message);
}

function wrongCombination(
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
 * @param others the names that are stories, too
 * @throws InputError if there is none of that name
 */
export function storyCalled(name: string, others: readonly { readonly name: string }[] = []): Story {
  const story = stories.find((one) => one.name === name);
  if (story !== undefined) return story;
  const meant = didYouMean(
    name,
    [...stories, ...logStories, ...others].map((one) => one.name),
  );
  throw new InputError(
    'story',
    `there is no story ${JSON.stringify(name)}${meant}: "synod story" lists them`,
  );
}

/** The schedule of a story of the log, as a file. @throws InputError if a branch is named: it has none */
function logScheduleOf(story: LogStory, branch: string | undefined): string {
  if (branch === undefined) return logScheduleText(logStorySchedule(story));
  throw new InputError('branch', `the story ${story.name} has no branches: give --schedule alone`);
}

/**
 * A story's schedule, as a file.
 *
 * @param branch which of its schedules, where it has several
 * @throws InputError if it has none of that name, or several and none is named
 */
export function scheduleOf(story: Story, branch: string | undefined): string {
  const all = storySchedules(story);
  const names = all.map(({ name }) => name);
  const [only] = all;
  if (only !== undefined && all.length === 1 && branch === undefined) return scheduleText(only.schedule);
  const found = all.find(({ name }) => name === branch);
  if (found !== undefined) return scheduleText(found.schedule);
  const wrong =
    branch === undefined
      ? `the story ${story.name} goes in several ways`
      : `the story ${story.name} has no branch ${JSON.stringify(branch)}${didYouMean(branch, names)}`;
  throw new InputError('branch', `${wrong}: give --schedule one of ${names.join(', ')}`);
}

/** The stories, a line each. */
function listText(searched: readonly SearchedStory[], paint: Colours): string {
  const simulated = [...stories, ...logStories];
  const width = Math.max(...[...simulated, ...searched].map(({ name }) => name.length));
  const lines = (all: readonly Pick<SearchedStory, 'name' | 'summary'>[]): string =>
    plainList(
      all.map(({ name, summary }) => [name.padEnd(width), summary]),
      paint,
    );
  return `${[
    lines(simulated),
    '',
    'How other algorithms fail, found by a search each time:',
    lines(searched),
    '',
    '"synod story NAME" tells one.',
  ].join('\n')}\n`;
}

/** A story that nobody has written down: a search in a specification finds it each time that it is told. */
export interface SearchedStory {
  readonly name: string;
  readonly summary: string;
  readonly tell: (paint: Colours) => Promise<string>;
}

/** The stories of how algorithms fail, in the order of the study. */
async function searchedStories(project: Project): Promise<readonly SearchedStory[]> {
  const [algorithms, models] = await Promise.all([readAlgorithms(project), readStoryModels(project)]);
  return [
    ...algorithms.flatMap((algorithm): readonly SearchedStory[] => {
      const { story: name, title, alone: summary = title } = algorithm;
      if (name === undefined) return [];
      return [{ name, summary, tell: async (paint) => (await telling()).tellAlgorithm(algorithm, paint) }];
    }),
    ...models.map((model): SearchedStory => {
      const { story: name, title: summary } = model;
      return { name, summary, tell: async (paint) => (await telling()).tellModel(project, model, paint) };
    }),
  ];
}

/** Only who is told one waits for the compiler. */
const telling = (): Promise<typeof import('./narrate.js')> => import('./narrate.js');
