package io.quorate.cli.internal.top;

import io.quorate.serving.internal.traffic.TrafficSample;
import java.util.Map;

/**
 * What the members have sampled at one time, by their names.
 *
 * @param samples of those that have answered
 * @param problems why the others have not
 */
record Round(Map<String, TrafficSample> samples, Map<String, String> problems) {}
