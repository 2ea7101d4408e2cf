import { serveJobs } from '@synod/tla/node';
import { type CheckEvent, type CheckJob, checkModel, type Result } from './model.js';

serveJobs<CheckJob, Result, CheckEvent>(checkModel);
