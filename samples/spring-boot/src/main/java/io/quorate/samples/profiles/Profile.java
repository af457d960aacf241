package io.quorate.samples.profiles;


/** What a user says about themselves. It is stored as JSON. */
public record Profile(String displayName, String city) {}
