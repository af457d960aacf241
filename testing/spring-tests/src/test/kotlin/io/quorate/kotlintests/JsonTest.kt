package io.quorate.kotlintests

import com.fasterxml.jackson.annotation.JsonCreator
import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.annotation.JsonIgnoreProperties
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonSubTypes
import com.fasterxml.jackson.annotation.JsonTypeInfo
import com.fasterxml.jackson.databind.DeserializationFeature
import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.databind.PropertyNamingStrategies
import com.fasterxml.jackson.databind.annotation.JsonNaming
import io.quorate.Codec
import io.quorate.QuorateClient
import io.quorate.error.RedactedException
import io.quorate.error.ValidationException
import io.quorate.jackson.JacksonCodec
import java.io.File
import java.lang.reflect.InvocationTargetException
import java.net.URLClassLoader
import kotlin.properties.Delegates
import kotlin.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

data class Flagged(val name: String = "", val isLocked: Boolean = false, val isKnown: Boolean? = null)

data class Required(val name: String, val age: Int)

data class Capitals(val xCoord: Int = 0, val URL: String = "")

data class Holder(val byName: Map<String, List<Flagged>> = mapOf())

data class Box<T>(var content: T? = null)

data class Boxed(val box: Box<Flagged> = Box())

data class Partly(var isActive: Boolean = false, val isLocked: Boolean = false)

@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy::class)
data class Snake(var isVeryActive: Boolean = false, val isLockedNow: Boolean = false)

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes(JsonSubTypes.Type(Circle::class))
sealed interface Shape

data class Circle(val radius: Int) : Shape

data class Drawing(val shapes: List<Shape> = listOf())

@JvmInline
value class Id(val number: Long)

data class WithId(val id: Id, val name: String)

data class Renamed(@JsonProperty("user_name") val userName: String, val age: Int)

data class Part(val isPartOf: String = "")

data class Mutable(var isLocked: Boolean = false, val name: String = "")

data class Annotated(@JsonProperty("name") val name: String, @JsonProperty("age") val age: Int)

data class Computed(val age: Int = 0) {
    val isAdult get() = age >= 18
    val isPerson = true
    val text by lazy { "$age" }
}

@JsonIgnoreProperties("old", allowGetters = true)
data class Ignoring(val name: String = "", @get:JsonIgnore val isDirty: Boolean = false, val isOld: Boolean = false)

data class Order(var cents: Int = 0) {
    val buyer get() = Required("Zoë", cents)
}

data class Member(@JsonProperty("age") val age: Int, @JsonProperty("active") val active: Boolean) {
    val isAdult = age >= 18
}

data class ReadOnly(var name: String = "", @get:JsonProperty(access = JsonProperty.Access.READ_ONLY) val by: Required = Required("Zoë", 1))

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes(JsonSubTypes.Type(Dog::class))
open class Pet(val sound: String, val isWild: Boolean)

data class Dog(var name: String = "") : Pet("woof", false)

data class Home(var pet: Pet? = null)

class Derived(@JsonProperty("age") var age: Int, @JsonProperty("known") known: Boolean) {
    val isAdult = age >= 18
    var known = known
}

class WithoutEquals(var name: String = "")

data class Cart(
    var items: Int = 1,
    val isGift: Boolean = false,
    val xCoord: Int = 0,
    val isPartOf: String = "",
) {
    var id = Id(0)

    init {
        require(items > 0)
    }
}

typealias Hash = UInt

/** Jackson alone reads the properties of the body, but not that of the constructor. */
data class Counters(val isLocked: Boolean = false) {
    @JsonProperty("hash")
    var hash: Hash = 0u

    @get:JvmName("getCount")
    @set:JvmName("setCount")
    var views by Delegates.observable(0u) { _, _, _ -> }

    private var port: UShort = 0u

    fun getPort() = port.toInt()

    fun setPort(number: Int) {
        port = number.coerceIn(0, 65_535).toUShort()
    }
}

sealed class Sized(var bytes: UInt)

class Upload(bytes: UInt) : Sized(bytes)

class Checksum @JsonCreator constructor(@JsonProperty("bits") bits: Long) {
    @get:JvmName("getBits")
    val bits = bits.toULong()
}

data class QuotaFields(val bytes: UInt)

class Quota @JsonCreator(mode = JsonCreator.Mode.DELEGATING) constructor(fields: QuotaFields) {
    val bytes = fields.bytes
}

class Folder(val isShared: Boolean, val checksum: Checksum, val quota: Quota)

data class Basket(var items: Int = 1, val isGift: Boolean = false) {
    var id: Id? = null
    var views = 0u
    var bytes = 0uL
    var port: UShort = 0u
    var owner = Id(0)

    @get:JvmName("getClicks")
    @set:JvmName("setClicks")
    var clicks = 0u

    init {
        require(items > 0)
    }
}

data class Numbered(val name: String = "", @get:JsonProperty("is_active") var isActive: Int = 0, @get:JsonProperty val isPaid: Int = 0)

class Observed(val isLocked: Boolean = false) {
    var isPartOf by Delegates.observable("") { _, _, _ -> }
}

data class Limit(val name: String, val time: Duration)

class JsonTest {
    private val flagged = Flagged("Zoë", true, true)
    private val needingModule = listOf(
        flagged, Required("Zoë", 30), Capitals(1, "u"), Holder(mapOf("a" to listOf(flagged))), Boxed(Box(flagged)),
        Partly(true, true), Snake(true, true), Drawing(listOf(Circle(2))),
    )
    private val working = listOf(Mutable(true, "Zoë"), Annotated("Zoë", 30), Computed(30), Ignoring("Zoë"), Order(5), Member(30, true), ReadOnly("Zoë"), Home(Dog("Rex")))

    /** Writes what releases have stored without the module. */
    private val plain = ObjectMapper()

    private fun codecOf(value: Any) = JacksonCodec.of(value.javaClass)

    @Test
    fun shouldKeepItsJsonAndReadItBackWhenAClassIsKotlin() {
        for (value in needingModule + working) {
            val stored = plain.writeValueAsBytes(value)
            assertEquals(plain.readTree(stored), plain.readTree(codecOf(value).encode(value)))
            assertEquals(value, codecOf(value).decode(stored))
        }
    }

    @Test
    fun shouldReadBothFormsWhenOnlyTheModuleKnowsTheName() {
        for (value in listOf(WithId(Id(7), "Zoë"), Renamed("Zoë", 30))) {
            assertEquals(value, codecOf(value).decode(plain.writeValueAsBytes(value)))
            assertEquals(value, codecOf(value).decode(codecOf(value).encode(value)))
        }
        assertEquals(Part("all"), codecOf(Part()).run { decode(encode(Part("all"))) })
    }

    @Test
    fun shouldReadEveryPropertyWhenAnUnsignedOneExceedsItsSignedType() {
        val codec = JacksonCodec.of(Basket::class.java)
        val basket = Basket(2, true).apply { views = 4_000_000_000u; bytes = ULong.MAX_VALUE; port = 40_000u; owner = Id(-42); clicks = UInt.MAX_VALUE }
        val read = codec.decode(codec.encode(basket))
        assertEquals(basket.run { listOf(this, views, bytes, port, owner, clicks) }, read.run { listOf(this, views, bytes, port, owner, clicks) })
    }

    @Test
    fun shouldShareUnsignedPropertiesWhenAnotherInstanceHasNoModule() {
        val counters = Counters().apply { hash = 4_000_000_000u; views = UInt.MAX_VALUE; setPort(50_000) }
        val codec = JacksonCodec.of(Counters::class.java)
        val lenient = ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        val without = Codec.of<Counters>({ lenient.writeValueAsBytes(it) }, { lenient.readValue(it, Counters::class.java) })
        for ((writer, reader) in listOf(codec to codec, codec to without, without to codec)) {
            val read = reader.decode(writer.encode(counters))
            assertEquals(counters.run { listOf(hash, views, getPort()) }, read.run { listOf(hash, views, getPort()) })
        }
    }

    @Test
    fun shouldKeepAnUnsignedPropertyWhenOnlyTheConstructorOfASubclassTakesIt() {
        val codec = JacksonCodec.of(Upload::class.java)
        assertEquals(UInt.MAX_VALUE, codec.decode(codec.encode(Upload(UInt.MAX_VALUE))).bytes)
    }

    @Test
    fun shouldKeepUnsignedPropertiesWhenACreatorTakesThemInAnotherForm() {
        val codec = JacksonCodec.of(Folder::class.java)
        val read = codec.decode(codec.encode(Folder(true, Checksum(-1), Quota(QuotaFields(UInt.MAX_VALUE)))))
        assertEquals(ULong.MAX_VALUE to UInt.MAX_VALUE, read.checksum.bits to read.quota.bytes)
    }

    @Test
    fun shouldRefuseAClassWhenTheModuleLacksKotlinReflect() {
        val path = System.getProperty("java.class.path").split(File.pathSeparator).filter { "kotlin-reflect" !in it }
        URLClassLoader(path.map { File(it).toURI().toURL() }.toTypedArray(), ClassLoader.getPlatformClassLoader()).use { loader ->
            val of = loader.loadClass(JacksonCodec::class.java.name).getMethod("of", Class::class.java)
            val refusal = assertThrows<InvocationTargetException> { of.invoke(null, loader.loadClass(Flagged::class.java.name)) }.cause
            assertTrue(refusal is IllegalArgumentException && "kotlin-reflect" in refusal.message.orEmpty(), "$refusal")
        }
    }

    @Test
    fun shouldKeepAnAnnotatedPropertyWhenItIsNamedLikeABooleanButIsNone() {
        val value = Numbered("Zoë", 1, 2)
        val codec = JacksonCodec.of(Numbered::class.java)
        assertEquals(value, codec.decode(plain.writeValueAsBytes(value)))
        assertEquals(plain.readTree(plain.writeValueAsBytes(value)), plain.readTree(codec.encode(value)))
    }

    @Test
    fun shouldKeepADelegatedPropertyWhenItIsNamedLikeABooleanButIsNone() {
        val codec = JacksonCodec.of(Observed::class.java)
        assertEquals("all", codec.decode(codec.encode(Observed().apply { isPartOf = "all" })).isPartOf)
    }

    @Test
    fun shouldKeepAnAccountLockedWhenAnotherPropertyIsUpdated() = QuorateClient.connect(EMBEDDED).use { client ->
        val accounts = accountsOf(client)
        accounts.put("zoe", Account("Zoe", true))
        accounts.update("zoe") { it?.copy(name = "Zoë") }
        assertEquals(Account("Zoë", true), accounts.get("zoe").get())
    }

    @Test
    fun shouldReadEveryPropertyWhenAValueWasStoredWithoutTheModule() {
        val codec = JacksonCodec.of(Cart::class.java)
        val cart = Cart(3, true, 2, "all").apply { id = Id(7) }
        assertEquals(cart to cart.id, codec.decode(codec.encode(cart)).run { this to id })
        assertEquals(cart.copy(isPartOf = ""), codec.decode(plain.writeValueAsBytes(cart)))
        for (value in listOf(Derived(30, true), WithoutEquals("Zoë"))) {
            assertEquals(plain.readTree(plain.writeValueAsBytes(value)), plain.readTree(codecOf(value).encode(value)))
        }
    }

    @Test
    fun shouldFailAndShowNoValueWhenAStoredValueFailsTheChecksOfItsClass() {
        for (json in listOf("""{"items": 0, "isPartOf": "SECRET"}""", """{"isPartOf": null}""", """{"items": "SECRET"}""")) {
            val error = assertThrows<RedactedException>(json) { JacksonCodec.of(Cart::class.java).decode(json.toByteArray()) }
            assertFalse("SECRET" in error.stackTraceToString())
        }
    }

    @Test
    fun shouldRefuseAValueWhenTheModuleCannotReadItBack() {
        val refusal = assertThrows<ValidationException> { JacksonCodec.of(Limit::class.java).encode(Limit("a", Duration.parse("5s"))) }
        assertTrue("\"time\"" in refusal.message.orEmpty(), "$refusal")
        assertThrows<ValidationException> { JacksonCodec.of(Cart::class.java).encode(Cart().apply { items = 0 }) }
    }

    @Test
    fun shouldRefuseAKotlinClassWhenTheModuleIsMissing() {
        val path = System.getProperty("java.class.path").split(File.pathSeparator).filter { "jackson-module-kotlin" !in it }
        URLClassLoader(path.map { File(it).toURI().toURL() }.toTypedArray(), ClassLoader.getPlatformClassLoader()).use { loader ->
            val of = loader.loadClass(JacksonCodec::class.java.name).getMethod("of", Class::class.java)
            for (value in working + needingModule + Part()) {
                val refusal = assertThrows<InvocationTargetException>("$value") { of.invoke(null, loader.loadClass(value.javaClass.name)) }.cause
                assertTrue(refusal is IllegalArgumentException && "add jackson-module-kotlin" in refusal.message.orEmpty(), "$refusal")
            }
        }
    }

    @Test
    fun shouldRefuseAKotlinValueWhenAnOwnMapperLacksTheModule() {
        val flags = JacksonCodec.of(plain, Array<Numbered>::class.java)
        for (encode in listOf({ flags.encode(arrayOf(Numbered())) }, { JacksonCodec.of(plain, Required::class.java).encode(Required("Zoë", 1)) })) {
            val refusal = assertThrows<ValidationException> { encode() }
            assertTrue("add jackson-module-kotlin" in refusal.message.orEmpty(), "$refusal")
        }
    }
}
