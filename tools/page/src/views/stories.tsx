import { logStories, type Move, stories } from '@synod/simulator';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Bundled } from '../bundled-files.js';
import { Panel, Stepper, ViewHeader } from '../components/common.js';
import { GroupedIndex } from '../components/grouped-index.js';
import { LogStage } from '../components/log-cluster.js';
import { ClusterStage } from '../components/paxos-cluster.js';
import { logStoryItems } from '../simulation/log.js';
import { simulate, withSyncs } from '../simulation/paxos.js';
import { type StoryItem, storyBranches, storyItems } from '../simulation/story.js';
import type { Scenario } from './cluster.js';

interface StoriesProps {
  /** The story's name, the position in it, and the chosen branch. */
  readonly route: readonly string[];
  readonly bundled: Bundled;
  readonly go: (route: readonly string[]) => void;
  /** Continues in the cluster view, where the user makes the moves. */
  readonly takeOver: (route: Scenario) => void;
  readonly showCounterexample: (root: string) => void;
}

/** The stories that introduce Paxos, in order. */
const lessons = stories.filter(({ title }) => title.startsWith('Lesson '));

const isLesson = (name: string): boolean => lessons.some((lesson) => lesson.name === name);

/** Narrates well-known Paxos scenarios next to a cluster in the matching state. A move by the user leaves the story. */
export function StoriesView({ route, bundled, go, takeOver, showCounterexample }: StoriesProps): JSX.Element {
  const [name = 'one-proposer', position = '0', branch] = route;
  // For these algorithms, the specification view finds and shows a counterexample.
  const failing = bundled.modelGroups.at(-1) ?? { group: '', models: [] };
  const logStory = logStories.find((story) => story.name === name);
  const { title } = logStory ??
    stories.find((story) => story.name === name) ?? { title: 'Scenario not found' };
  const goTo = (at: number): void => go([name, String(at), ...(branch === undefined ? [] : [branch])]);
  const choose = (value: string): void =>
    failing.models.some(({ root }) => root === value) ? showCounterexample(value) : go([value]);
  return (
    <>
      <ViewHeader
        headline={`${title}.`}
        about={`Step with the arrows. Click a message${isLesson(name) ? '' : ' or a control'} to take over the run.`}
      >
        <GroupedIndex
          label="All scenarios"
          groups={[
            { group: 'Lessons', entries: lessons },
            { group: 'Single-decree Paxos', entries: stories.filter((story) => !isLesson(story.name)) },
            { group: 'Replicated log', entries: logStories },
            {
              group: failing.group,
              entries: failing.models.map((model) => ({ name: model.root, title: model.title })),
            },
          ]}
          current={name}
          choose={choose}
        />
      </ViewHeader>
      {logStory === undefined ? (
        <PaxosStory
          key={`${name} ${branch}`}
          {...{ name, branch, goTo, go, takeOver }}
          position={Number(position) || 0}
        />
      ) : (
        <LogStory key={name} {...{ name, goTo, takeOver }} position={Number(position) || 0} />
      )}
    </>
  );
}

interface StoryProps {
  readonly name: string;
  readonly position: number;
  readonly goTo: (at: number) => void;
  readonly takeOver: StoriesProps['takeOver'];
}

function PaxosStory({
  name,
  branch,
  position,
  goTo,
  go,
  takeOver,
}: StoryProps & {
  readonly branch: string | undefined;
  readonly go: StoriesProps['go'];
}): JSX.Element | null {
  const story = stories.find((candidate) => candidate.name === name);
  const items = useMemo(() => (story === undefined ? [] : storyItems(story, branch)), []);
  const at = Math.max(0, Math.min(position, items.length - 1));
  const { moves = [] } = items[at] ?? {};
  const simulation = useMemo(() => story && simulate(story, moves), [moves]);
  if (story === undefined || simulation === undefined) return null;
  const { cluster, protocol } = story;
  const following = isLesson(name) ? stories[stories.indexOf(story) + 1] : undefined;
  const branches = storyBranches(story);
  return (
    <div class="two">
      <Panel title="Scenario" aside={<StoryStepper {...{ at, goTo }} length={items.length} />}>
        <StoryText items={items} at={at} go={goTo} />
        {at === items.length - 1 && following !== undefined && (
          <p>
            <button type="button" class="do main" onClick={() => go([following.name])}>
              {isLesson(following.name) ? 'Next lesson' : 'More scenarios'}
            </button>
          </p>
        )}
        {at === items.length - 1 && branches.length > 0 && (
          <div class="choices on">
            <p class="quiet">
              {branch === undefined ? 'Choose a continuation:' : 'Other continuations from the same point:'}
            </p>
            {branches.map((ending) => (
              <button
                type="button"
                key={ending.name}
                disabled={ending.name === branch}
                onClick={() => go([name, String(storyItems(story, undefined).length), ending.name])}
              >
                {ending.title}
              </button>
            ))}
          </div>
        )}
      </Panel>
      <div class="now">
        <Panel title="Current state">
          <ClusterStage
            {...{ cluster, simulation }}
            isLesson={isLesson(name)}
            applyMove={(move: Move) =>
              takeOver({ of: 'value', cluster, protocol, moves: withSyncs(story, moves, move) })
            }
          />
        </Panel>
      </div>
    </div>
  );
}

function LogStory({ name, position, goTo, takeOver }: StoryProps): JSX.Element | null {
  const items = useMemo(() => {
    const story = logStories.find((candidate) => candidate.name === name);
    return story === undefined ? [] : logStoryItems(story);
  }, []);
  const at = Math.min(position, items.length - 1);
  const item = items[at];
  if (item === undefined) return null;
  return (
    <div class="two">
      <Panel title="Scenario" aside={<StoryStepper {...{ at, goTo }} length={items.length} />}>
        <StoryText items={items.map(({ text }) => ({ type: 'text', text }))} at={at} go={goTo} />
      </Panel>
      <div class="now">
        <Panel title="Current state">
          <LogStage scenario={item.scenario} go={(route) => takeOver({ of: 'log', ...route })} />
        </Panel>
      </div>
    </div>
  );
}

function StoryStepper({
  at,
  length,
  goTo,
}: {
  at: number;
  length: number;
  goTo: (at: number) => void;
}): JSX.Element {
  return <Stepper at={at} of={length - 1} position={`${at + 1} of ${length}`} go={goTo} />;
}

function StoryText(props: {
  items: readonly Pick<StoryItem, 'type' | 'text'>[];
  at: number;
  go: (at: number) => void;
}): JSX.Element {
  const { items, at, go } = props;
  // A narrow screen shows only the current step and the paragraph that introduces it.
  const paragraph = items.findLastIndex(({ type }, index) => type === 'text' && index <= at);
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Scroll only the text, so that the diagram and the navigation buttons stay in place.
    const [line, box] = [current.current, current.current?.parentElement];
    if (line && box) box.scrollTop = line.offsetTop - box.offsetTop - box.clientHeight / 2;
  }, [at]);
  return (
    <div class="story">
      {items.map(({ type, text }, index) =>
        type === 'title' ? (
          <h3 key={index}>{text}</h3>
        ) : (
          <button
            type="button"
            key={index}
            ref={index === at ? current : null}
            class={`${type} ${index < at ? 'past' : ''} ${index === paragraph ? 'paragraph' : ''}`}
            aria-current={index === at ? 'step' : undefined}
            onClick={() => go(index)}
          >
            {text}
          </button>
        ),
      )}
    </div>
  );
}
