import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Stepper, type StepperProps } from './common.js';

/** Long enough to read a step. */
const stepMs = 1200;

/** Plays, pauses and scrubs a run. */
export function Player(props: StepperProps): JSX.Element {
  const { position, lastPosition, label, goTo } = props;
  const [isPlaying, setPlaying] = useState(false);
  // Several players may write to one address, so each must start from its latest value.
  const latestGoTo = useRef(goTo);
  latestGoTo.current = goTo;
  useEffect(() => {
    if (position >= lastPosition) setPlaying(false);
    const timer =
      isPlaying && position < lastPosition
        ? setTimeout(() => latestGoTo.current(position + 1), stepMs)
        : undefined;
    return () => clearTimeout(timer);
  }, [isPlaying, position, lastPosition]);
  const move = (next: number): void => {
    setPlaying(false);
    goTo(next);
  };
  const toggle = (): void => {
    if (!isPlaying && position >= lastPosition) goTo(0);
    setPlaying(!isPlaying);
  };
  return (
    <div class="player">
      <button type="button" class="btn" disabled={lastPosition < 1} onClick={toggle}>
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <input
        type="range"
        aria-label="Position"
        aria-valuetext={label}
        max={lastPosition}
        value={position}
        onInput={({ currentTarget }) => move(currentTarget.valueAsNumber)}
      />
      <Stepper {...props} goTo={move} />
    </div>
  );
}
