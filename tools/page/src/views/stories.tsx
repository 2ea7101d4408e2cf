import { logStories, type Move, stories } from '@synod/simulator';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { BundledContent } from '../bundled-files.js';
import { Panel, Stepper, ViewHeader } from '../components/common.js';
import { GroupedMenu } from '../components/grouped-menu.js';
import { LogClusterDiagram } from '../components/log-cluster.js';
import { PaxosClusterDiagram } from '../components/paxos-cluster.js';
import { logStoryItems } from '../simulation/log.js';
import { appendMove, simulate } from '../simulation/paxos.js';
import type { Scenario } from '../simulation/scenario.js';
import { type StoryItem, storyBranches, storyItems } from '../simulation/story.js';

interface StoriesProps {
  /** The name of the story (a scripted scenario), the position in it, and the selected branch (one of its alternative endings). */
  readonly route: readonly string[];
  readonly bundled: BundledContent;
  readonly navigate: (route: readonly string[]) => void;
  /** Continues in the cluster view, where the user controls the simulation. */
  readonly openScenario: (scenario: Scenario) => void;
  readonly showCounterexample: (root: string) => void;
}

/** The stories that introduce Paxos, in order. */
const lessons = stories.filter(({ title }) => title.startsWith('Lesson '));

const isLesson = (name: string): boolean => lessons.some((lesson) => lesson.name === name);

/**
 * Narrates well-known Paxos scenarios next to a diagram of the cluster at the current step. If the user interacts
 * with the diagram, the run continues in the cluster view.
 */
export function StoriesView({
  route,
  bundled,
  navigate,
  openScenario,
  showCounterexample,
}: StoriesProps): JSX.Element {
  const [name = 'one-proposer', requestedPosition = '0', branch] = route;
  // Selecting one of these opens its counterexample in the specification view.
  const failingAlgorithms = bundled.modelGroups.find(({ isFailing }) => isFailing) ?? {
    group: '',
    models: [],
  };
  const logStory = logStories.find((story) => story.name === name);
  const { title } = logStory ??
    stories.find((story) => story.name === name) ?? { title: 'Scenario not found' };
  const goTo = (position: number): void =>
    navigate([name, String(position), ...(branch === undefined ? [] : [branch])]);
  const onSelect = (value: string): void =>
    failingAlgorithms.models.some(({ root }) => root === value)
      ? showCounterexample(value)
      : navigate([value]);
  return (
    <>
      <ViewHeader
        headline={`${title}.`}
        description={`Step with the arrows. Click a message${isLesson(name) ? '' : ' or a control'} to take over the run.`}
      >
        <GroupedMenu
          label="All scenarios"
          groups={[
            { group: 'Lessons', entries: lessons },
            { group: 'Single-decree Paxos', entries: stories.filter((story) => !isLesson(story.name)) },
            { group: 'Replicated log', entries: logStories },
            {
              group: failingAlgorithms.group,
              entries: failingAlgorithms.models.map((model) => ({ name: model.root, title: model.title })),
            },
          ]}
          current={name}
          onSelect={onSelect}
        />
      </ViewHeader>
      {logStory === undefined ? (
        <PaxosStory
          key={`${name} ${branch}`}
          {...{ name, branch, goTo, navigate, openScenario }}
          requestedPosition={Number(requestedPosition) || 0}
        />
      ) : (
        <LogStory
          key={name}
          {...{ name, goTo, openScenario }}
          requestedPosition={Number(requestedPosition) || 0}
        />
      )}
    </>
  );
}

interface StoryProps {
  readonly name: string;
  readonly requestedPosition: number;
  readonly goTo: (position: number) => void;
  readonly openScenario: StoriesProps['openScenario'];
}

function PaxosStory({
  name,
  branch,
  requestedPosition,
  goTo,
  navigate,
  openScenario,
}: StoryProps & {
  readonly branch: string | undefined;
  readonly navigate: StoriesProps['navigate'];
}): JSX.Element | null {
  const story = stories.find((candidate) => candidate.name === name);
  const items = useMemo(() => (story === undefined ? [] : storyItems(story, branch)), []);
  const position = Math.max(0, Math.min(requestedPosition, items.length - 1));
  const { moves = [] } = items[position] ?? {};
  const simulation = useMemo(() => story && simulate(story, moves), [moves]);
  if (story === undefined || simulation === undefined) return null;
  const { cluster, protocol } = story;
  const nextStory = isLesson(name) ? stories[stories.indexOf(story) + 1] : undefined;
  const branches = storyBranches(story);
  return (
    <div class="two-columns">
      <Panel title="Scenario" aside={<StoryStepper {...{ position, goTo }} length={items.length} />}>
        <StoryText items={items} position={position} goTo={goTo} />
        {position === items.length - 1 && nextStory !== undefined && (
          <p>
            <button type="button" class="btn primary" onClick={() => navigate([nextStory.name])}>
              {isLesson(nextStory.name) ? 'Next lesson' : 'More scenarios'}
            </button>
          </p>
        )}
        {position === items.length - 1 && branches.length > 0 && (
          <div class="choices">
            <p class="muted">
              {branch === undefined ? 'Choose a continuation:' : 'Other continuations from the same point:'}
            </p>
            {branches.map((ending) => (
              <button
                type="button"
                key={ending.name}
                disabled={ending.name === branch}
                onClick={() => navigate([name, String(storyItems(story, undefined).length), ending.name])}
              >
                {ending.title}
              </button>
            ))}
          </div>
        )}
      </Panel>
      <div class="current">
        <Panel title="Current state">
          <PaxosClusterDiagram
            {...{ cluster, simulation }}
            isLesson={isLesson(name)}
            applyMove={(move: Move) =>
              openScenario({ kind: 'paxos', cluster, protocol, moves: appendMove(story, moves, move) })
            }
          />
        </Panel>
      </div>
    </div>
  );
}

function LogStory({ name, requestedPosition, goTo, openScenario }: StoryProps): JSX.Element | null {
  const items = useMemo(() => {
    const story = logStories.find((candidate) => candidate.name === name);
    return story === undefined ? [] : logStoryItems(story);
  }, []);
  const position = Math.min(requestedPosition, items.length - 1);
  const item = items[position];
  if (item === undefined) return null;
  return (
    <div class="two-columns">
      <Panel title="Scenario" aside={<StoryStepper {...{ position, goTo }} length={items.length} />}>
        <StoryText
          items={items.map(({ text }) => ({ type: 'text', text }))}
          position={position}
          goTo={goTo}
        />
      </Panel>
      <div class="current">
        <Panel title="Current state">
          <LogClusterDiagram
            scenario={item.scenario}
            setScenario={(scenario) => openScenario({ kind: 'log', ...scenario })}
          />
        </Panel>
      </div>
    </div>
  );
}

function StoryStepper({
  position,
  length,
  goTo,
}: {
  position: number;
  length: number;
  goTo: (position: number) => void;
}): JSX.Element {
  return (
    <Stepper
      position={position}
      lastPosition={length - 1}
      label={`${position + 1} of ${length}`}
      goTo={goTo}
    />
  );
}

function StoryText(props: {
  items: readonly Pick<StoryItem, 'type' | 'text'>[];
  position: number;
  goTo: (position: number) => void;
}): JSX.Element {
  const { items, position, goTo } = props;
  // A narrow screen shows only the current step and the paragraph that introduces it.
  const paragraph = items.findLastIndex(({ type }, index) => type === 'text' && index <= position);
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Scroll only the text, so that the diagram and the navigation buttons stay in place.
    const [line, container] = [current.current, current.current?.parentElement];
    if (line && container)
      container.scrollTop = line.offsetTop - container.offsetTop - container.clientHeight / 2;
  }, [position]);
  return (
    <div class="story">
      {items.map(({ type, text }, index) =>
        type === 'title' ? (
          <h3 key={index}>{text}</h3>
        ) : (
          <button
            type="button"
            key={index}
            ref={index === position ? current : null}
            class={`${type} ${index < position ? 'past' : ''} ${index === paragraph ? 'paragraph' : ''}`}
            aria-current={index === position ? 'step' : undefined}
            onClick={() => goTo(index)}
          >
            {text}
          </button>
        ),
      )}
    </div>
  );
}
